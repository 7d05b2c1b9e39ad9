/**
 * The handshake of a framed connection. A hello names the sender, the intended receiver, the
 * channel's purpose and the sender's nonce.
 *
 * 1. The opener sends its hello in a frame without a nonce.
 * 2. The acceptor replies with its hello. The opener's nonce proves that the reply is fresh.
 * 3. The opener sends an empty frame. The acceptor's nonce proves that step 1 was not a replay.
 *
 * Sending the nonces costs one round trip for each channel.
 */
import { isProtocolError, JuteReader, JuteWriter } from '@quorate/protocol';
import type { Sid } from '../membership/config.js';
import type { Nonce } from './frame.js';
import { ENSEMBLE_ID_BYTES_MAX, readEnsembleId, readSid, writeEnsembleId } from './message-codec.js';
import type { ChannelPurpose, WireFault } from './violation.js';

/** `QZAB` */
const MAGIC = 0x515a_4142;

/** The protocol version. Raise it when the encoding of any message changes. */
const VERSION = 1;

/** The traffic of a framed link: that of a peer, or of a client. */
export type LinkPurpose = ChannelPurpose | 'CLIENT';

/** The purposes in the order of their numbers, from 1. */
const PURPOSES: readonly LinkPurpose[] = ['ELECTION', 'LEARNER', 'CLIENT'];

/** The maximum size of a hello: its fixed fields, room to grow, and the ensemble's name. */
export const HELLO_BYTES_MAX = 64 + ENSEMBLE_ID_BYTES_MAX;

export interface Hello {
  readonly purpose: LinkPurpose;
  readonly from: Sid;
  readonly to: Sid;
  /** The id of the sender's ensemble; empty if unknown. */
  readonly ensembleId: string;
  /** The nonce that frames to the sender must carry. */
  readonly nonce: Nonce;
}

/** @throws RangeError if the name of the ensemble is too long. */
export function encodeHello({ purpose, from, to, ensembleId, nonce }: Hello): Uint8Array {
  const writer = new JuteWriter();
  writer.int(MAGIC);
  writer.int(VERSION);
  writer.int(PURPOSES.indexOf(purpose) + 1);
  writer.int(from);
  writer.int(to);
  writer.int(nonce.high);
  writer.int(nonce.low);
  writeEnsembleId(writer, ensembleId);
  return writer.finish();
}

/** Decodes a hello, or returns its fault. */
export function decodeHello(bytes: Uint8Array): Hello | WireFault {
  try {
    return readHello(new JuteReader(bytes));
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    return { rule: 'BAD_HELLO', message: error.message };
  }
}

function readHello(reader: JuteReader): Hello | WireFault {
  const magic = reader.int();
  if (magic !== MAGIC) return { rule: 'BAD_HELLO', message: `the hello has the wrong magic number ${magic}` };
  const version = reader.int();
  // Stop here: the layout of other versions is unknown.
  if (version !== VERSION) return { rule: 'OTHER_VERSION', message: `the other end speaks version ${version}, this one ${VERSION}` };
  const number = reader.int();
  const purpose = PURPOSES[number - 1];
  if (purpose === undefined) return { rule: 'BAD_HELLO', message: `no channel has the purpose ${number}` };
  const from = readSid(reader);
  const to = readSid(reader);
  const nonce = { high: reader.int() >>> 0, low: reader.int() >>> 0 };
  const ensembleId = readEnsembleId(reader);
  reader.finish();
  return { purpose, from, to, ensembleId, nonce };
}

/** The values that a received hello must match. */
export interface Expectation {
  readonly sid: Sid;
  readonly ensembleId: string;
  /** The server that was dialled; undefined on the accepting end. */
  readonly peer: Sid | undefined;
  /** The purpose that was requested; undefined on the accepting end. */
  readonly purpose: LinkPurpose | undefined;
  readonly isForClients: boolean;
}

/** Returns the fault if a hello does not match the expectation. */
export function faultOf(hello: Hello, { sid, ensembleId, peer, purpose, isForClients }: Expectation): WireFault | undefined {
  if (isForClients !== (hello.purpose === 'CLIENT'))
    return { rule: 'BAD_HELLO', message: 'a client and a peer have met: give each kind a transport with addresses of its own' };
  if (hello.to !== sid)
    return { rule: 'WRONG_SERVER', message: `server ${hello.from} dialled server ${hello.to}, but reached server ${sid}` };
  if (peer !== undefined && hello.from !== peer)
    return { rule: 'WRONG_SERVER', message: `dialled server ${peer}, but server ${hello.from} answered` };
  if (purpose !== undefined && hello.purpose !== purpose)
    return { rule: 'BAD_HELLO', message: `requested a channel for ${purpose}, but got one for ${hello.purpose}` };
  if (hello.ensembleId !== '' && ensembleId !== '' && hello.ensembleId !== ensembleId)
    return { rule: 'OTHER_ENSEMBLE', message: `server ${hello.from} belongs to the ensemble ${hello.ensembleId}` };
  return undefined;
}
