/**
 * The handshake of a learner channel, in which two Quorate servers also recognize each other.
 *
 * ZooKeeper's FOLLOWERINFO carries a `LearnerInfo`, and its LEADERINFO a protocol version. Apache
 * servers ignore any bytes after these, so Quorate servers identify themselves there. After
 * LEADERINFO, two Quorate servers switch to their own packet type
 * (docs/decisions/servers.md#apache-peers). A server without that marker counts as Apache.
 */
import { epochOf, JuteReader, JuteWriter, makeZxid, ProtocolError, SID_MAX, type Zxid } from '@quorate/protocol/internal';
import type { Sid } from '../../membership/config.js';
import type { Message } from '../../messages.js';
import { readEnsembleId, readSid, writeEnsembleId } from '../message-codec.js';
import { NO_IDS, PacketType, type QuorumPacket } from './zookeeper-packet.js';

/** The value of `LearnerInfo.protocolVersion`, which the leader also sends back. */
const PROTOCOL_VERSION = 0x10000;
const NO_CONFIG_VERSION = 0;

/** `QRTE` */
const MAGIC = 0x5152_5445;

/** Quorate's protocol version. Raise it when the encoding of any message changes. */
const VERSION = 1;

const LEARNER_TYPES: ReadonlyMap<number, LearnerHello['type']> = new Map([
  [PacketType.FOLLOWERINFO, 'FOLLOWERINFO'],
  [PacketType.OBSERVERINFO, 'OBSERVERINFO'],
  [PacketType.QUORATE, 'MEND'],
]);

/** The fields that a Quorate server appends to its hello. */
interface Ours {
  /** The leader's sid, in both directions. */
  readonly sid: Sid;
  readonly ensembleId: string;
}

/**
 * The first packet on a channel. For MEND it has Quorate's packet type and the same data as
 * FOLLOWERINFO, and the actual request follows in the next packet.
 */
export interface LearnerHello {
  readonly type: 'FOLLOWERINFO' | 'OBSERVERINFO' | 'MEND';
  readonly from: Sid;
  /** 0 for MEND. */
  readonly acceptedEpoch: number;
  /** The appended fields; undefined if the learner is an Apache server. */
  readonly ours: Ours | undefined;
}

/** LEADERINFO. */
export interface LeaderHello {
  readonly epoch: number;
  /** The appended fields; undefined if the leader is an Apache server. */
  readonly ours: Ours | undefined;
}

export function learnerHello(message: Message & { readonly type: LearnerHello['type'] }, from: Sid, to: Sid): QuorumPacket {
  const writer = new JuteWriter();
  writer.longNumber(from);
  writer.int(PROTOCOL_VERSION);
  writer.longNumber(NO_CONFIG_VERSION);
  writeOurs(writer, { sid: to, ensembleId: message.ensembleId });
  // An Apache server does not know the packet type for MEND, and closes the channel.
  const type = message.type === 'MEND' ? PacketType.QUORATE : PacketType[message.type];
  const epoch = message.type === 'MEND' ? 0 : message.acceptedEpoch;
  return { type, zxid: makeZxid(epoch, 0), data: writer.finish(), authinfo: NO_IDS };
}

/** @throws ProtocolError if the packet is not a learner's hello. */
export function readLearnerHello({ type, zxid, data }: QuorumPacket): LearnerHello {
  const purpose = LEARNER_TYPES.get(type);
  if (purpose === undefined) throw new ProtocolError('BAD_VALUE', `expected a learner's hello, but got a packet of type ${type}`);
  const reader = new JuteReader(data ?? new Uint8Array(0));
  const from = reader.longNumber();
  if (from < 1 || from > SID_MAX) throw new ProtocolError('BAD_VALUE', `no server has the number ${from}`);
  reader.int();
  reader.long();
  return {
    type: purpose,
    from,
    acceptedEpoch: epochIn(zxid),
    ours: readOurs(reader),
  };
}

export function leaderHello(message: Message & { readonly type: 'LEADERINFO' }, from: Sid): QuorumPacket {
  const writer = new JuteWriter();
  writer.int(PROTOCOL_VERSION);
  writeOurs(writer, { sid: from, ensembleId: message.ensembleId });
  return { type: PacketType.LEADERINFO, zxid: makeZxid(message.epoch, 0), data: writer.finish(), authinfo: NO_IDS };
}

/** @throws ProtocolError if the packet is not a valid LEADERINFO. */
export function readLeaderHello({ type, zxid, data }: QuorumPacket): LeaderHello {
  if (type !== PacketType.LEADERINFO) throw new ProtocolError('BAD_VALUE', `expected LEADERINFO, but got a packet of type ${type}`);
  const reader = new JuteReader(data ?? new Uint8Array(0));
  reader.int();
  return { epoch: epochIn(zxid), ours: readOurs(reader) };
}

/** @throws ProtocolError for a zxid below 0, which only votes have. */
function epochIn(zxid: Zxid): number {
  if (zxid < 0) throw new ProtocolError('BAD_VALUE', 'a server introduces itself with an epoch below 0');
  return epochOf(zxid);
}

function writeOurs(writer: JuteWriter, { sid, ensembleId }: Ours): void {
  writer.int(MAGIC);
  writer.int(VERSION);
  writer.int(sid);
  writeEnsembleId(writer, ensembleId);
}

function readOurs(reader: JuteReader): Ours | undefined {
  if (reader.remaining === 0) return undefined;
  if (reader.int() !== MAGIC) throw new ProtocolError('BAD_VALUE', 'the hello ends with an unknown extension');
  const version = reader.int();
  if (version !== VERSION) throw new ProtocolError('BAD_VALUE', `the other server speaks version ${version}, this one ${VERSION}`);
  const ours = { sid: readSid(reader), ensembleId: readEnsembleId(reader) };
  reader.finish();
  return ours;
}
