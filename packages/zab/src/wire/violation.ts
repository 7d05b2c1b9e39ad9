/** The faults of a byte channel. Each closes its channel, and the faulty data is discarded. */
import type { Sid } from '../membership/config.js';

/** The rule that was broken. The names are stable. */
export type WireRule =
  /** Bytes were flipped, dropped, inserted or moved, or the sender speaks another protocol. */
  | 'CORRUPT_FRAME'
  /** A frame exceeds the size limit. */
  | 'FRAME_TOO_LARGE'
  /** An intact frame belongs to another connection, or was reflected back to its sender. */
  | 'FOREIGN_FRAME'
  /** An earlier frame is missing. It was lost or overtaken. */
  | 'FRAME_LOST'
  /** A frame repeats an earlier sequence number. */
  | 'FRAME_REPEATED'
  /** Bytes arrived after either end had closed the channel. */
  | 'BYTES_AFTER_CLOSE'
  /** The handshake is malformed. */
  | 'BAD_HELLO'
  /** The other end speaks another version of the protocol. */
  | 'OTHER_VERSION'
  /** One end is not the server that the other end expects. */
  | 'WRONG_SERVER'
  /** The other end belongs to another ensemble. */
  | 'OTHER_ENSEMBLE'
  /** An intact frame holds a malformed or unexpected message. */
  | 'BAD_MESSAGE';

/** A rule that was broken, and how. */
export interface WireFault {
  readonly rule: WireRule;
  /** A description for people. The wording may change. */
  readonly message: string;
}

/** The kind of traffic that a channel carries. */
export type ChannelPurpose = 'ELECTION' | 'LEARNER';

export interface WireViolation extends WireFault {
  /** The server at the other end; undefined if an incoming peer has not identified itself. */
  readonly peer: Sid | undefined;
  readonly purpose: ChannelPurpose | undefined;
}
