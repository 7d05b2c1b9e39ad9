/**
 * The messages on a client connection, as immutable objects. Within a process they are passed
 * directly. For a byte stream, `client-messages.ts` and `server-messages.ts` encode them.
 */
import type { ProtocolError } from './protocol-error.js';
import type { Request } from './requests.js';
import type { Response } from './responses.js';
import type { Zxid } from './zxid.js';

/** The reserved xids, outside a client's request sequence. */
export const Xid = { notification: -1, ping: -2, auth: -4, setWatches: -8 } as const;

/**
 * The types of watch events (`Watcher.Event.EventType`). Only clients create the removal events.
 */
export const EventType = {
  none: -1,
  nodeCreated: 1,
  nodeDeleted: 2,
  nodeDataChanged: 3,
  nodeChildrenChanged: 4,
  dataWatchRemoved: 5,
  childWatchRemoved: 6,
  persistentWatchRemoved: 7,
} as const;

/** One of the event types. */
export type EventType = (typeof EventType)[keyof typeof EventType];

/** The connection state of a client (`Watcher.Event.KeeperState`). */
export const KeeperState = {
  disconnected: 0,
  syncConnected: 3,
  authFailed: 4,
  connectedReadOnly: 5,
  saslAuthenticated: 6,
  closed: 7,
  expired: -112,
} as const;

/** One of the states. */
export type KeeperState = (typeof KeeperState)[keyof typeof KeeperState];

/** The first message of a client, which asks for a new session or resumes one. */
export interface ConnectRequest {
  readonly kind: 'connect';
  readonly protocolVersion: number;
  /** The highest zxid that the client has seen. A server that is behind must refuse the client. */
  readonly lastZxidSeen: Zxid;
  /** The session timeout that the client asks for, in milliseconds. */
  readonly timeOut: number;
  /** `0n` for a new session. */
  readonly sessionId: bigint;
  readonly passwd: Uint8Array;
  /** True if the client accepts a read-only server. */
  readonly readOnly: boolean;
}

/** A request. */
export interface RequestMessage {
  readonly kind: 'request';
  /** The request's sequence number, or one of `Xid`. */
  readonly xid: number;
  readonly request: Request;
}

/** A request with a complete header that could not be decoded. */
export interface MalformedMessage {
  readonly kind: 'malformed';
  readonly xid: number;
  readonly type: number;
  /** UNKNOWN_OPCODE if `type` is unknown, and otherwise the error in the body. */
  readonly error: ProtocolError;
}

/** Any message from a client. */
export type ClientMessage = ConnectRequest | RequestMessage | MalformedMessage;

/** The first message of a server. A `timeOut` of 0 means that the session is gone. */
export interface ConnectResponse {
  readonly kind: 'connected';
  readonly protocolVersion: number;
  /** The negotiated session timeout in milliseconds. */
  readonly timeOut: number;
  readonly sessionId: bigint;
  readonly passwd: Uint8Array;
  /** True if the server is read-only. */
  readonly readOnly: boolean;
}

/** The answer to a request. */
export interface ReplyMessage {
  readonly kind: 'reply';
  readonly xid: number;
  /** The zxid of a write's txn. For a read, the last zxid that the server had applied. */
  readonly zxid: Zxid;
  /** An `ErrorCode`. */
  readonly err: number;
  /** The body; undefined if `err` is not 0 or the operation has no reply body. */
  readonly response: Response | undefined;
}

/** A watch has fired. */
export interface EventMessage {
  readonly kind: 'event';
  /** An `EventType`. */
  readonly type: number;
  /** A `KeeperState`. */
  readonly state: number;
  readonly path: string;
  /** The txn that fired the watch; −1 from servers before 3.9. */
  readonly zxid: Zxid;
}

/** Any message from a server. */
export type ServerMessage = ConnectResponse | ReplyMessage | EventMessage;
