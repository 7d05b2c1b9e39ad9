/**
 * Encodes peer messages as a type code followed by a jute record. ZooKeeper's messages keep their
 * codes (class `Leader`), but these are not ZooKeeper's packets: PROPOSAL and INFORM carry runs,
 * and PIECE, HANDOVER, MEND and FOUND exist only in Quorate.
 *
 * Decoding is total: any input yields a message or a `ProtocolError`, in linear time and memory. It
 * rejects meaningless values, such as an empty run, a run that spans two epochs or an epoch out of
 * range. Decoded payloads are views of the input.
 */
import {
  assert,
  COUNTER_MAX,
  counterOf,
  EPOCH_MAX,
  encodeUtf8,
  JuteReader,
  JuteWriter,
  ProtocolError,
  SID_MAX,
  unreachable,
  type Zxid,
} from '@quorate/protocol/internal';
import type { ServerState } from '../application.js';
import type { Run } from '../log.js';
import type { Sid } from '../membership/config.js';
import type { ConfigNews, FounderStanding, Message, Notification, Vote } from '../messages.js';

/** The longest name of an ensemble, in bytes of UTF-8. */
export const ENSEMBLE_ID_BYTES_MAX = 1024;

/** The numbers of ZooKeeper's messages (class `Leader`). */
export const LEADER_CODES = {
  REQUEST: 1,
  PROPOSAL: 2,
  ACK: 3,
  COMMIT: 4,
  PING: 5,
  REVALIDATE: 6,
  SYNC: 7,
  INFORM: 8,
  NEWLEADER: 10,
  FOLLOWERINFO: 11,
  UPTODATE: 12,
  DIFF: 13,
  TRUNC: 14,
  SNAP: 15,
  OBSERVERINFO: 16,
  LEADERINFO: 17,
  ACKEPOCH: 18,
} as const;

/** The type code that precedes each message. */
const CODES = {
  ...LEADER_CODES,
  PIECE: 100,
  HANDOVER: 101,
  MEND: 102,
  FOUND: 103,
} as const satisfies Record<Message['type'], number>;

const TYPES = new Map<number, Message['type']>(Object.entries(CODES).map(([type, code]) => [code, type as Message['type']]));

/** The states in the order of their numbers on the wire (class `QuorumPeer.ServerState`). */
export const STATES: readonly ServerState[] = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'];

const BUFFER_BYTES_MIN = 4;
/** A zxid and the number of payloads. */
const RUN_BYTES_MIN = 12;

/** Writes a txn or a request after its length. */
export type WritePayload = (writer: JuteWriter, payload: Uint8Array) => void;

export function writeMessage(writer: JuteWriter, message: Message, writePayload: WritePayload = writeBytes): void {
  writer.int(CODES[message.type]);
  writeFields(writer, message, writePayload);
}

/** @throws ProtocolError if the bytes are not one message. */
export function decodeMessage(bytes: Uint8Array): Message {
  const reader = JuteReader.sharing(bytes);
  const code = reader.int();
  const type = TYPES.get(code);
  if (type === undefined) throw new ProtocolError('UNKNOWN_OPCODE', `no message has the type ${code}`);
  const message = readFields(reader, type);
  reader.finish();
  return message;
}

/** Encodes a notification into a new array. */
export function encodeNotification(notification: Notification, writer = new JuteWriter()): Uint8Array {
  const { state, electionEpoch, vote, configs } = notification;
  writer.clear();
  writer.int(STATES.indexOf(state));
  writeSafeInteger(writer, electionEpoch);
  writer.int(vote.leader);
  writer.zxid(vote.zxid);
  writer.int(vote.peerEpoch);
  if (configs !== undefined) writeConfigNews(writer, configs);
  return writer.finish();
}

export function readState(reader: JuteReader): ServerState {
  const code = reader.int();
  const state = STATES[code];
  if (state === undefined) throw new ProtocolError('BAD_VALUE', `no server is in the state ${code}`);
  return state;
}

/** @throws ProtocolError if the bytes are not one notification. */
export function decodeNotification(bytes: Uint8Array): Notification {
  const reader = new JuteReader(bytes);
  const state = readState(reader);
  const electionEpoch = reader.longNumber();
  // A non-voter sends the empty vote: its own sid, zxid −1 or −2^63, and epoch −1.
  const vote: Vote = { leader: readSid(reader), zxid: reader.zxid(), peerEpoch: readEpoch(reader, -1) };
  const configs = reader.remaining > 0 ? readConfigNews(reader) : undefined;
  reader.finish();
  return { state, electionEpoch, vote, ...(configs !== undefined && { configs }) };
}

/** Appends configurations to a notification. They are optional, so they come last. */
export function writeConfigNews(writer: JuteWriter, { ensembleId, committed, pending }: ConfigNews): void {
  writeEnsembleId(writer, ensembleId);
  writer.string(committed);
  writer.string(pending);
}

export function readConfigNews(reader: JuteReader): ConfigNews {
  return { ensembleId: readEnsembleId(reader), committed: reader.string(), pending: reader.string() };
}

/** @throws RangeError if the name is longer than `ENSEMBLE_ID_BYTES_MAX`. */
export function checkEnsembleId(ensembleId: string): void {
  const { length } = encodeUtf8(ensembleId);
  if (length > ENSEMBLE_ID_BYTES_MAX)
    throw new RangeError(`the name of an ensemble has ${length} bytes; ${ENSEMBLE_ID_BYTES_MAX} are allowed`);
}

/** @throws RangeError if the name is longer than `ENSEMBLE_ID_BYTES_MAX`. */
export function writeEnsembleId(writer: JuteWriter, ensembleId: string): void {
  checkEnsembleId(ensembleId);
  writer.string(ensembleId);
}

export function readEnsembleId(reader: JuteReader): string {
  const before = reader.remaining;
  const ensembleId = reader.string();
  const length = before - reader.remaining - BUFFER_BYTES_MIN;
  if (length > ENSEMBLE_ID_BYTES_MAX) throw new ProtocolError('BAD_VALUE', `the name of an ensemble has ${length} bytes`);
  return ensembleId;
}

export function readSid(reader: JuteReader): Sid {
  const sid = reader.int();
  if (sid < 1 || sid > SID_MAX) throw new ProtocolError('BAD_VALUE', `no server has the number ${sid}`);
  return sid;
}

function writeFields(writer: JuteWriter, message: Message, writePayload: WritePayload): void {
  switch (message.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      writer.int(message.acceptedEpoch);
      writeEnsembleId(writer, message.ensembleId);
      return;
    case 'LEADERINFO':
      writer.int(message.epoch);
      writeEnsembleId(writer, message.ensembleId);
      return;
    case 'ACKEPOCH':
      writer.int(message.currentEpoch);
      writer.zxid(message.lastZxid);
      return;
    case 'TRUNC':
    case 'SNAP':
    case 'ACK':
    case 'COMMIT':
      writer.zxid(message.zxid);
      return;
    case 'PIECE':
      writer.buffer(message.bytes);
      writer.bool(message.last);
      return;
    case 'PROPOSAL':
    case 'INFORM':
      writeRun(writer, message.run, writePayload);
      return;
    case 'NEWLEADER':
      writer.int(message.epoch);
      return;
    case 'PING':
      writeSafeInteger(writer, message.round);
      writer.buffer(message.payload);
      return;
    case 'REQUEST':
    case 'REVALIDATE':
      writePayload(writer, message.payload);
      return;
    case 'SYNC':
      writeSafeInteger(writer, message.tag);
      return;
    case 'HANDOVER':
      writer.int(message.leader);
      return;
    case 'MEND':
      writeEnsembleId(writer, message.ensembleId);
      writer.zxid(message.after);
      writer.zxid(message.before);
      if (message.standing !== undefined) writeStanding(writer, message.standing);
      return;
    case 'FOUND':
      writer.vector(message.runs, writeRun);
      writer.bool(message.more);
      writer.zxid(message.end);
      if (message.standing !== undefined) writeStanding(writer, message.standing);
      return;
    case 'DIFF':
    case 'UPTODATE':
      return;
    default:
      unreachable(message);
  }
}

function readFields(reader: JuteReader, type: Message['type']): Message {
  switch (type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return { type, acceptedEpoch: readEpoch(reader), ensembleId: readEnsembleId(reader) };
    case 'LEADERINFO':
      return { type, epoch: readEpoch(reader), ensembleId: readEnsembleId(reader) };
    case 'ACKEPOCH':
      return { type, currentEpoch: readEpoch(reader, -1), lastZxid: readPosition(reader) };
    case 'TRUNC':
    case 'SNAP':
    case 'ACK':
    case 'COMMIT':
      return { type, zxid: readPosition(reader) };
    case 'PIECE':
      return { type, bytes: readBytes(reader), last: reader.bool() };
    case 'PROPOSAL':
    case 'INFORM':
      return { type, run: readRun(reader) };
    case 'NEWLEADER':
      return { type, epoch: readEpoch(reader) };
    case 'PING':
      return { type, round: reader.longNumber(), payload: readBytes(reader) };
    case 'REQUEST':
    case 'REVALIDATE':
      return { type, payload: readBytes(reader) };
    case 'SYNC':
      return { type, tag: reader.longNumber() };
    case 'HANDOVER':
      return { type, leader: readSid(reader) };
    case 'MEND':
      return {
        type,
        ensembleId: readEnsembleId(reader),
        after: readPosition(reader),
        before: readPosition(reader),
        ...readStanding(reader),
      };
    case 'FOUND':
      return { type, runs: reader.vector(readRun, RUN_BYTES_MIN), more: reader.bool(), end: readEnd(reader), ...readStanding(reader) };
    case 'DIFF':
    case 'UPTODATE':
      return { type };
    default:
      return unreachable(type);
  }
}

/** Appends the standing. It is optional, so it comes last. */
function writeStanding(writer: JuteWriter, { isNew, ensembleId, currentEpoch, lastZxid }: FounderStanding): void {
  writer.bool(isNew);
  writeEnsembleId(writer, ensembleId);
  writer.int(currentEpoch);
  writer.zxid(lastZxid);
}

function readStanding(reader: JuteReader): { readonly standing?: FounderStanding } {
  if (reader.remaining === 0) return {};
  return {
    standing: {
      isNew: reader.bool(),
      ensembleId: readEnsembleId(reader),
      currentEpoch: readEpoch(reader),
      lastZxid: readPosition(reader),
    },
  };
}

function writeRun(writer: JuteWriter, { zxid, payloads }: Run, writePayload: WritePayload = writeBytes): void {
  assert(payloads.length > 0, 'a run is never empty');
  writer.zxid(zxid);
  writer.vector(payloads, writePayload);
}

function readRun(reader: JuteReader): Run {
  const zxid = readPosition(reader);
  const payloads = reader.vector(readBytes, BUFFER_BYTES_MIN);
  if (payloads.length === 0) throw new ProtocolError('BAD_VALUE', 'a run is empty');
  if (counterOf(zxid) === 0) throw new ProtocolError('BAD_VALUE', 'a run begins at the counter 0, which no txn has');
  if (counterOf(zxid) + payloads.length - 1 > COUNTER_MAX) throw new ProtocolError('BAD_VALUE', 'a run goes beyond its epoch');
  return { zxid, payloads };
}

/** Reads a position in a history. Only votes may have a negative zxid. */
function readPosition(reader: JuteReader): Zxid {
  const zxid = reader.zxid();
  if (zxid < 0) throw new ProtocolError('BAD_VALUE', 'the zxid of a txn or snapshot is negative');
  return zxid;
}

/** Reads the end of a history, which is −1 if unknown. */
function readEnd(reader: JuteReader): Zxid {
  const zxid = reader.zxid();
  if (zxid < -1) throw new ProtocolError('BAD_VALUE', 'the end of a history is negative');
  return zxid;
}

function readEpoch(reader: JuteReader, least = 0): number {
  const epoch = reader.int();
  if (epoch > EPOCH_MAX) throw new ProtocolError('EPOCH_TOO_LARGE', 'an epoch is above 2^21 - 1');
  if (epoch < least) throw new ProtocolError('BAD_VALUE', `an epoch is ${epoch}`);
  return epoch;
}

function writeBytes(writer: JuteWriter, bytes: Uint8Array): void {
  writer.buffer(bytes);
}

function readBytes(reader: JuteReader): Uint8Array {
  const bytes = reader.buffer();
  if (bytes === null) throw new ProtocolError('BAD_VALUE', 'bytes are null');
  return bytes;
}

/** Writes a safe integer. Other numbers, say an application's sync tag, would not round-trip. */
function writeSafeInteger(writer: JuteWriter, value: number): void {
  assert(Number.isSafeInteger(value), 'a round or tag is a whole number');
  writer.longNumber(value);
}
