/**
 * Frames, which make the faults of a byte channel detectable.
 *
 * | bytes | header field |
 * |---|---|
 * | 4 | length of the body |
 * | 8 | the receiver's nonce for this connection |
 * | 8 | sequence number in this direction, from 0 |
 * | 4 | CRC-32 of the body |
 * | 4 | CRC-32 of the preceding header fields |
 *
 * The header has its own checksum to protect the length. Otherwise a flipped bit could enlarge the
 * length and silently swallow the following frames.
 *
 * The receiver draws the nonce, like SCTP's verification tag (RFC 9260, section 8.5). So frames of
 * an earlier or a different connection cannot contain it.
 *
 * An accidental fault passes these checks with a chance of 2^−32. An attacker can pass them, so use
 * TLS underneath on an untrusted network.
 */
import type { Random } from '@quorate/ports';
import { crc32 } from '@quorate/protocol/internal';
import { ByteQueue } from './byte-queue.js';
import type { WireFault } from './violation.js';

/**
 * The maximum size of a body: 16 MiB. A frame carries one message, and runs are split at
 * `RUN_BYTES_MAX`, so only a single payload can reach this size. It is 16 times ZooKeeper's request
 * limit (`jute.maxbuffer`), for applications with larger txns. Anyone who can connect can make a
 * server buffer this much.
 */
export const FRAME_BODY_BYTES_MAX = 16 * 1024 * 1024;

/** The largest payload of an application. It leaves 1 KiB for the rest of its message. */
export const PAYLOAD_BYTES_MAX = FRAME_BODY_BYTES_MAX - 1024;

const HEADER_BYTES = 28;
const NONCE_AT = 4;
const SEQUENCE_AT = 12;
const BODY_CRC_AT = 20;
const HEADER_CRC_AT = 24;

/** 64 random bits. */
export interface Nonce {
  readonly high: number;
  readonly low: number;
}

/** The nonce in a connection's first frame, sent before the receiver's nonce is known. */
export const NO_NONCE: Nonce = { high: 0, low: 0 };

export function drawNonce(random: Random): Nonce {
  for (;;) {
    const nonce = { high: random.uint32(), low: random.uint32() };
    if (nonce.high !== 0 || nonce.low !== 0) return nonce;
  }
}

/** @throws RangeError if the body is larger than `FRAME_BODY_BYTES_MAX`. */
export function checkFits(body: Uint8Array): void {
  if (body.length > FRAME_BODY_BYTES_MAX)
    throw new RangeError(`a message of ${body.length} bytes does not fit into a frame: ${FRAME_BODY_BYTES_MAX} are allowed`);
}

/** Encodes the frames for one direction of a connection. */
export class FrameWriter {
  /** A reused header. A view of each new frame would cost more than the copy does. */
  readonly #header = new Uint8Array(HEADER_BYTES);
  readonly #headerView = new DataView(this.#header.buffer);
  #nonce = NO_NONCE;
  #sequence = 0;

  /** Sets the receiver's nonce for all following frames. */
  address(nonce: Nonce): void {
    this.#nonce = nonce;
  }

  /**
   * Returns the next frame in a new array.
   *
   * @throws RangeError if the body is larger than `FRAME_BODY_BYTES_MAX`.
   */
  frame(body: Uint8Array): Uint8Array {
    checkFits(body);
    const view = this.#headerView;
    view.setUint32(0, body.length);
    view.setUint32(NONCE_AT, this.#nonce.high);
    view.setUint32(NONCE_AT + 4, this.#nonce.low);
    view.setUint32(SEQUENCE_AT, this.#sequence / 0x1_0000_0000);
    view.setUint32(SEQUENCE_AT + 4, this.#sequence);
    view.setUint32(BODY_CRC_AT, crc32(body));
    view.setUint32(HEADER_CRC_AT, crc32(this.#header, 0, HEADER_CRC_AT));
    const bytes = new Uint8Array(HEADER_BYTES + body.length);
    bytes.set(this.#header);
    bytes.set(body, HEADER_BYTES);
    this.#sequence++;
    return bytes;
  }
}

/**
 * Decodes the frames in one direction of a connection, up to the first fault. The bytes may be
 * split anywhere. After each `push`, call `next` until it returns undefined.
 */
export class FrameReader {
  readonly #queue = new ByteQueue();
  #nonce = NO_NONCE;
  #bodyBytesMax: number;
  /** The number of the next frame. */
  #sequence = 0;
  /** The length of the body being awaited; −1 between frames. */
  #bodyBytes = -1;
  #bodyCrc = 0;
  #fault: WireFault | undefined;

  /** @param bodyBytesMax the largest body that is accepted. */
  constructor(bodyBytesMax = FRAME_BODY_BYTES_MAX) {
    this.#bodyBytesMax = bodyBytesMax;
  }

  /** The first fault found. After it, `next` returns no more bodies. */
  get fault(): WireFault | undefined {
    return this.#fault;
  }

  /** Sets the expected nonce and the size limit for all following frames. */
  expect(nonce: Nonce, bodyBytesMax: number): void {
    this.#nonce = nonce;
    this.#bodyBytesMax = bodyBytesMax;
  }

  /** Appends a copy of the chunk. */
  push(chunk: Uint8Array): void {
    if (this.#fault === undefined) this.#queue.push(chunk);
  }

  /** Returns a copy of the next body; undefined if it is incomplete or `fault` is set. */
  next(): Uint8Array | undefined {
    if (this.#bodyBytes === -1 && !this.#readHeader()) return undefined;
    if (this.#queue.length < this.#bodyBytes) return undefined;
    const body = this.#queue.take(this.#bodyBytes);
    if (crc32(body) !== this.#bodyCrc) {
      this.#fail({ rule: 'CORRUPT_FRAME', message: `the body of frame ${this.#sequence} does not match its checksum` });
      return undefined;
    }
    this.#bodyBytes = -1;
    this.#sequence++;
    return body;
  }

  /** Consumes the next header. Returns false if it is incomplete or invalid. */
  #readHeader(): boolean {
    if (this.#queue.length < HEADER_BYTES) return false;
    const header = this.#queue.peek(HEADER_BYTES);
    const view = new DataView(header.buffer, header.byteOffset, HEADER_BYTES);
    const fault = this.#faultOf(header, view);
    if (fault !== undefined) {
      this.#fail(fault);
      return false;
    }
    this.#bodyBytes = view.getUint32(0);
    this.#bodyCrc = view.getUint32(BODY_CRC_AT);
    this.#queue.skip(HEADER_BYTES);
    return true;
  }

  /** Returns a header's fault, if any. It verifies the checksum before it reads any field. */
  #faultOf(header: Uint8Array, view: DataView): WireFault | undefined {
    const due = this.#sequence;
    if (crc32(header, 0, HEADER_CRC_AT) !== view.getUint32(HEADER_CRC_AT))
      return { rule: 'CORRUPT_FRAME', message: `the header of frame ${due} does not match its checksum` };
    const bodyBytes = view.getUint32(0);
    if (bodyBytes > this.#bodyBytesMax)
      return { rule: 'FRAME_TOO_LARGE', message: `a body has ${bodyBytes} bytes; ${this.#bodyBytesMax} are allowed` };
    if (view.getUint32(NONCE_AT) !== this.#nonce.high || view.getUint32(NONCE_AT + 4) !== this.#nonce.low)
      return { rule: 'FOREIGN_FRAME', message: `expected frame ${due}, but got a frame of another connection` };
    const sequence = view.getUint32(SEQUENCE_AT) * 0x1_0000_0000 + view.getUint32(SEQUENCE_AT + 4);
    if (sequence > due) return { rule: 'FRAME_LOST', message: `expected frame ${due}, but got frame ${sequence}` };
    if (sequence < due) return { rule: 'FRAME_REPEATED', message: `expected frame ${due}, but got frame ${sequence} again` };
    return undefined;
  }

  #fail(fault: WireFault): void {
    this.#fault = fault;
    // Discard the rest. `push` adds nothing from now on, so no further header is read.
    this.#queue.clear();
    this.#bodyBytes = -1;
  }
}
