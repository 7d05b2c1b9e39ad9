/**
 * The state of a session that a client takes from server to server (ZooKeeper: the fields of
 * `ClientCnxn` that `primeConnection` sends).
 */
import { type ConnectRequest, type ConnectResponse, copyOfBytes, NO_ZXID, type Zxid } from '@quorate/protocol/internal';

/** The id and the password of a session. A client proves with them that the session is its own. */
export interface SessionIdentity {
  readonly id: bigint;
  readonly password: Uint8Array;
}

const NO_PASSWORD: Uint8Array = new Uint8Array(16);

export class ClientSession {
  readonly #requestedTimeoutMs: number;
  /** The id; `0n` before the first connection. */
  id = 0n;
  password = NO_PASSWORD;
  /**
   * The session timeout, in milliseconds, as the server has chosen it. Before the first connection
   * it is the timeout that the client asks for.
   */
  timeoutMs: number;
  /**
   * True if the servers that take writes know the session (ZooKeeper: `seenRwServerBefore`). A
   * session that has begun at a read-only server exists only there.
   */
  isShared = false;
  /**
   * The highest zxid that the client has seen, also in events. A server that is behind it must not
   * answer this client.
   */
  lastZxidSeen: Zxid = NO_ZXID;

  constructor(timeoutMs: number, identity: SessionIdentity | undefined) {
    this.#requestedTimeoutMs = timeoutMs;
    this.timeoutMs = timeoutMs;
    if (identity === undefined) return;
    this.id = identity.id;
    this.password = identity.password;
    this.isShared = identity.id !== 0n;
  }

  /**
   * Returns the request that opens a connection: for this session, or for a new one if no server
   * that takes writes knows this session.
   *
   * @param readOnly true if the client accepts a read-only server.
   */
  handshake(readOnly: boolean): ConnectRequest {
    return {
      kind: 'connect',
      protocolVersion: 0,
      lastZxidSeen: this.lastZxidSeen,
      timeOut: this.#requestedTimeoutMs,
      sessionId: this.isShared ? this.id : 0n,
      passwd: copyOfBytes(this.isShared ? this.password : NO_PASSWORD),
      readOnly,
    };
  }

  onConnected({ sessionId, passwd, timeOut, readOnly }: ConnectResponse): void {
    this.id = sessionId;
    this.password = passwd;
    this.timeoutMs = timeOut;
    if (!readOnly) this.isShared = true;
  }

  onSeen(zxid: Zxid): void {
    if (zxid > this.lastZxidSeen) this.lastZxidSeen = zxid;
  }
}
