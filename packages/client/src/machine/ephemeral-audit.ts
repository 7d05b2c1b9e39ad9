/**
 * Finds ephemerals of a session that were deleted, and exist again.
 *
 * That happens if the servers were put back to an earlier copy of their data, which has the
 * session. Nobody would delete such a znode again, so it would hold its lock while the session
 * lives. The handshake does not reveal it, because the zxids of the servers may be greater than
 * before. So a client that creates and deletes ephemerals lists them on each later connection.
 *
 * Invariant: unless the servers have gone back, `#known` has each existing ephemeral of the session
 * whose czxid is at most `#knownUpTo`. One whose create was never answered has a greater czxid.
 */
import {
  type CreateMode,
  ErrorCode,
  type EventMessage,
  EventType,
  isEphemeral,
  NO_ZXID,
  OpCode,
  type OpResult,
  type ReplyMessage,
  type Request,
  type Response,
  TextSet,
  type Zxid,
} from '@quorate/protocol/internal';
import { type Call, OwnCall } from '../calls/call.js';

/** The number of ephemerals that are remembered. A session that has more is not audited. */
const KNOWN_MAX = 100_000;

/** The reason why a client has ended its session after an audit. */
export class GoneBackError extends Error {
  constructor(path: string) {
    super(`the session was ended, because the servers have gone back to an earlier state, in which it has the deleted ephemeral ${path}`);
  }
}

export interface EphemeralAuditOptions {
  /** Sends a call on the current connection. */
  readonly send: (call: Call) => void;
  /** Called when an audit has found nothing. */
  readonly onPassed: () => void;
  /** Called with the path of an ephemeral that exists again. */
  readonly onFailed: (path: string) => void;
}

/**
 * - `OFF`: no server that takes writes is connected, or this connection cannot be audited.
 * - `DUE`: the session may have ephemerals that the client does not know.
 * - `RUNNING`: the ephemerals are being read.
 * - `TRACKING`: the client knows every ephemeral, and each reply keeps it so.
 */
type Phase = 'OFF' | 'DUE' | 'RUNNING' | 'TRACKING';

export class EphemeralAudit {
  readonly #options: EphemeralAuditOptions;
  #phase: Phase = 'OFF';
  #known = new TextSet();
  #knownUpTo: Zxid = NO_ZXID;
  /** True once the client has been asked to create an ephemeral. */
  #hasCreated = false;
  /** True once a znode was deleted after that. Until then, nothing can come back. */
  #hasDeleted = false;
  /** False if the servers cannot list ephemerals, as before ZooKeeper 3.6. */
  #isPossible = true;

  constructor(options: EphemeralAuditOptions) {
    this.#options = options;
  }

  /** True while calls must wait, because the session may have to end. */
  get isRunning(): boolean {
    return this.#phase === 'RUNNING';
  }

  /** Notes a connection to a server that takes writes. */
  onConnected(isNewSession: boolean): void {
    this.#phase = isNewSession ? 'TRACKING' : 'DUE';
    this.#startIfDue();
  }

  onDisconnected(): void {
    this.#phase = 'OFF';
  }

  onSubmitted(request: Request): void {
    this.#hasCreated ||= request.type === OpCode.multi ? request.ops.some(createsEphemeral) : createsEphemeral(request);
  }

  onReply(request: Request, { err, zxid, response }: ReplyMessage): void {
    if (!this.#hasCreated) return;
    if (request.type === OpCode.delete && err === ErrorCode.NO_NODE) this.#onDeleted(request.path);
    if (err !== ErrorCode.OK) return;
    if (request.type !== OpCode.multi) return this.#onPerformed(request, response, zxid);
    // Without the results, the names of sequential znodes are unknown.
    if (response?.type !== OpCode.multi) return this.#giveUp();
    for (let index = 0; index < request.ops.length; index++) {
      const result = response.results[index];
      if (result?.type !== OpCode.error) this.#onPerformed(request.ops[index] as Request, result, zxid);
    }
  }

  onEvent({ type, path }: EventMessage): void {
    if (this.#hasCreated && type === EventType.nodeDeleted && path !== null) this.#onDeleted(path);
  }

  #onPerformed(request: Request, result: Response | OpResult | undefined, zxid: Zxid): void {
    if (request.type === OpCode.delete) this.#onDeleted(request.path);
    if (!createsEphemeral(request) || this.#phase !== 'TRACKING') return;
    if (result === undefined || !('path' in result) || this.#known.size >= KNOWN_MAX) return this.#giveUp();
    this.#known.add(result.path);
    this.#knownUpTo = zxid;
  }

  #onDeleted(path: string): void {
    this.#known.delete(path);
    this.#hasDeleted = true;
    this.#startIfDue();
  }

  #startIfDue(): void {
    if (this.#phase !== 'DUE' || !this.#hasDeleted || !this.#isPossible) return;
    this.#phase = 'RUNNING';
    // After the sync, no create of an earlier connection is still to come.
    this.#ask({ type: OpCode.sync, path: '/' }, (sync) => {
      if (sync.err !== ErrorCode.OK) this.#giveUp();
    });
    this.#ask({ type: OpCode.getEphemerals, prefixPath: '/' }, (reply) => this.#onListed(reply));
  }

  #onListed({ err, zxid, response }: ReplyMessage): void {
    if (err === ErrorCode.UNIMPLEMENTED) this.#isPossible = false;
    if (response?.type !== OpCode.getEphemerals || response.ephemerals.length > KNOWN_MAX) return this.#giveUp();
    const { ephemerals } = response;
    const unknown = new TextSet(ephemerals.filter((path) => !this.#known.has(path)));
    const passIfDone = (): void => {
      if (unknown.size > 0) return;
      this.#known = new TextSet(ephemerals);
      this.#knownUpTo = zxid;
      this.#phase = 'TRACKING';
      this.#options.onPassed();
    };
    for (const path of unknown)
      this.#ask({ type: OpCode.exists, path, watch: false }, (reply) => {
        if (reply.response?.type === OpCode.exists && reply.response.stat.czxid <= this.#knownUpTo) return this.#options.onFailed(path);
        unknown.delete(path);
        passIfDone();
      });
    passIfDone();
  }

  #ask(request: Request, onReply: (reply: ReplyMessage) => void): void {
    this.#options.send(new OwnCall(request, (reply) => this.isRunning && onReply(reply)));
  }

  /** Forgets everything, so that the next audit takes no znode for one that has come back. */
  #giveUp(): void {
    const wasRunning = this.isRunning;
    this.#phase = 'OFF';
    this.#known.clear();
    this.#knownUpTo = NO_ZXID;
    if (wasRunning) this.#options.onPassed();
  }
}

function createsEphemeral(request: Request): boolean {
  return (request.type === OpCode.create || request.type === OpCode.create2) && isEphemeral(request.flags as CreateMode);
}
