/**
 * The wire format of the election port: the hello (class `QuorumCnxManager`) and the
 * length-prefixed notifications (class `FastLeaderElection`).
 */
import {
  decodeUtf8,
  EPOCH_MAX,
  encodeUtf8,
  JuteReader,
  type JuteWriter,
  ProtocolError,
  SID_MAX,
  type Zxid,
} from '@quorate/protocol/internal';
import { readConfig, type Sid } from '../../membership/config.js';
import type { Notification, Vote } from '../../messages.js';
import type { ByteQueue } from '../byte-queue.js';
import { readConfigNews, readState, STATES, writeConfigNews } from '../message-codec.js';
import { rejectLoginPacket } from './login-packet.js';

/** The protocol versions of a hello. The second allows several addresses, separated by `|`. */
const PROTOCOLS: readonly bigint[] = [-65536n, -65535n];

/** The longest address, in bytes (`QuorumCnxManager.InitialMessage`: 2,048). */
const ADDRESS_BYTES_MAX = 2048;

/** The longest notification, its config included, in bytes (`QuorumCnxManager.PACKETMAXSIZE`). */
const NOTIFICATION_BYTES_MAX = 512 * 1024;

/** The value that a non-voter sends as its leader, zxid and epoch. */
const NONE = -(2n ** 63n);

/** The notification versions with and without a trailing config. */
const VERSION_WITH_CONFIG = 2;
const VERSION_WITHOUT_CONFIG = 1;

/** The marker of a Quorate server's notification. Apache servers stop reading before it. */
const OURS = 0x51554f52;

const HELLO_HEAD_BYTES = 20;
const LENGTH_BYTES = 4;
/** The size of state, leader, zxid, round and epoch: all that the oldest supported peers send. */
const NOTIFICATION_BYTES_MIN = 36;

export interface ElectionHello {
  readonly from: Sid;
  /** The sender's first election address, as it claims: `host:port`. */
  readonly address: string;
}

/** @param address the sender's election address, as `host:port`. */
export function writeElectionHello(writer: JuteWriter, from: Sid, address: string): void {
  writer.long(PROTOCOLS[0] as bigint);
  writer.longNumber(from);
  writer.string(address);
}

/**
 * Consumes a hello. Returns undefined if it is incomplete.
 *
 * @throws ProtocolError if the hello is malformed.
 */
export function takeElectionHello(queue: ByteQueue): ElectionHello | undefined {
  if (queue.length < HELLO_HEAD_BYTES) return undefined;
  const head = new JuteReader(queue.peek(HELLO_HEAD_BYTES));
  if (!PROTOCOLS.includes(head.long())) throw new ProtocolError('BAD_VALUE', 'the election hello has an unknown protocol version');
  const sid = Number(head.long());
  if (!(sid >= 1 && sid <= SID_MAX)) throw new ProtocolError('BAD_VALUE', `no server has the number ${sid}`);
  const length = head.int();
  if (length < 0 || length > ADDRESS_BYTES_MAX) throw new ProtocolError('BAD_VALUE', `an address has ${length} bytes`);
  if (queue.length < HELLO_HEAD_BYTES + length) return undefined;
  const [address = ''] = decodeUtf8(queue.take(HELLO_HEAD_BYTES + length).subarray(HELLO_HEAD_BYTES)).split('|');
  return { from: sid, address };
}

/** @param initial the config to send until one is committed, as UTF-8 text; empty to omit it. */
export function writeNotification(writer: JuteWriter, { state, electionEpoch, vote, configs }: Notification, initial: Uint8Array): void {
  // An Apache server adopts the config in this field, so it is never a pending one.
  const config = configs === undefined || configs.committed === '' ? initial : encodeUtf8(configs.committed);
  const at = writer.beginLength();
  writer.int(STATES.indexOf(state));
  writer.longNumber(vote.leader);
  writer.zxid(vote.zxid);
  writer.longNumber(electionEpoch);
  writer.longNumber(vote.peerEpoch);
  writer.int(config.length > 0 ? VERSION_WITH_CONFIG : VERSION_WITHOUT_CONFIG);
  if (config.length > 0) writer.buffer(config);
  writer.int(OURS);
  if (configs !== undefined) writeConfigNews(writer, configs);
  writer.endLength(at);
}

/**
 * Consumes the next notification. Returns undefined if it is incomplete.
 *
 * @param reconfigEnabled true if an Apache server's config counts. Otherwise it is ignored.
 * @throws ProtocolError if the notification is too long or malformed.
 */
export function takeNotification(queue: ByteQueue, from: Sid, reconfigEnabled = false): Notification | undefined {
  if (queue.length < LENGTH_BYTES) return undefined;
  const length = new JuteReader(queue.peek(LENGTH_BYTES)).int();
  rejectLoginPacket(length);
  if (length < NOTIFICATION_BYTES_MIN || length > NOTIFICATION_BYTES_MAX)
    throw new ProtocolError(
      'FRAME_TOO_LONG',
      `a notification has ${length} bytes; ${NOTIFICATION_BYTES_MIN} to ${NOTIFICATION_BYTES_MAX} are allowed`,
    );
  if (queue.length < LENGTH_BYTES + length) return undefined;
  const reader = new JuteReader(queue.take(LENGTH_BYTES + length), LENGTH_BYTES);
  const state = readState(reader);
  const leader = reader.long();
  const zxid = reader.zxid();
  const electionEpoch = reader.longNumber();
  const vote = readVote({ leader, zxid, peerEpoch: reader.long() }, from);
  return { state, electionEpoch, vote, ...readTail(reader, reconfigEnabled) };
}

/** Reads the version, ZooKeeper's config, and Quorate's marker and configurations. */
function readTail(reader: JuteReader, reconfigEnabled: boolean): Pick<Notification, 'isApache' | 'configs'> {
  // The oldest servers end with a version that means nothing.
  if (reader.remaining < 8) return { isApache: true };
  const config = reader.int() >= VERSION_WITH_CONFIG ? reader.buffer() : null;
  if (reader.remaining >= 4 && reader.int() === OURS) return reader.remaining > 0 ? { configs: readConfigNews(reader) } : {};
  const committed = reconfigEnabled && config !== null ? decodeUtf8(config) : '';
  const isRecorded = (readConfig(committed)?.version ?? 0) > 0;
  return { isApache: true, ...(isRecorded && { configs: { ensembleId: '', committed, pending: '' } }) };
}

/** Validates a vote. A non-voter's vote becomes the empty vote, which loses to all others. */
function readVote({ leader, zxid, peerEpoch }: { leader: bigint; zxid: Zxid; peerEpoch: bigint }, from: Sid): Vote {
  if (peerEpoch > EPOCH_MAX) throw new ProtocolError('EPOCH_TOO_LARGE', 'an epoch is above 2^21 - 1');
  if (leader === NONE) return { leader: from, zxid: -1 as Zxid, peerEpoch: -1 };
  if (leader < 1n || leader > 254n) throw new ProtocolError('BAD_VALUE', `no server has the number ${leader}`);
  // Apache's vote for the successor of a removed leader has no epoch.
  return { leader: Number(leader), ...(peerEpoch < 0n ? { zxid: -1 as Zxid, peerEpoch: -1 } : { zxid, peerEpoch: Number(peerEpoch) }) };
}
