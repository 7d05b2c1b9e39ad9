/** Performs a `RollCall` on the server of `file:`, which ends the sessions of dead processes. */
import { uptime } from 'node:os';
import { formatSessionId } from '@quorate/protocol';
import type { Server } from '@quorate/server';
import { type MachineTime, RollCall, type SilenceRecord } from '@quorate/server/internal';
import type { Logger, OwnView } from '@quorate/system/internal';
import { viewOf } from '@quorate/system/internal';
import { SocketDirectory } from '../directory/socket-directory.js';
import { LivenessProbe, removeLivenessSockets } from './liveness-socket.js';
import { readSilences, storeSilences } from './silent-sessions.js';

/** The time between two looks at the sessions, until they are settled. */
const LOOK_MS = 50;

/** The time between two removals of the files of ended sessions. Each comes with a look. */
const TIDY_MS = 5_000;

/** The name ends like that of the note of a liveness socket, for the same reasons. */
const SILENCE_FILE = 'silent.json.new';

/** The most sessions, and the most znodes of each, that one line of the log names. */
const NAMED_MAX = 5;

export class SessionReaper implements Disposable {
  readonly #server: Server;
  readonly #directory: string;
  readonly #log: Logger;
  readonly #view: OwnView;
  readonly #sockets: SocketDirectory;
  readonly #rollCall: RollCall;
  readonly #probes = new Map<bigint, LivenessProbe>();
  readonly #tidying: NodeJS.Timeout;
  #nextLook: NodeJS.Timeout | undefined;
  /** The computer's uptime is costly to read, so the monotonic clock continues it. */
  readonly #uptimeOffsetMs = uptime() * 1_000 - performance.now();
  /** The record that must replace the stored one before the next handshake is answered. */
  #unstored: SilenceRecord | undefined;
  #hasComplained = false;
  #isDisposed = false;

  /** @param server a server that is ready, and has answered nobody. */
  constructor(server: Server, directory: string, log: Logger) {
    this.#server = server;
    this.#directory = directory;
    this.#log = log;
    this.#sockets = new SocketDirectory(directory);
    this.#view = viewOf(this.#sockets.path);
    const inherited = readSilences(this.#sockets.pathOf(SILENCE_FILE));
    this.#rollCall = new RollCall({ epoch: server.status.epoch, sessions: server.sessions, inherited, now: this.#now });
    this.#tidying = setInterval(() => {
      this.#look();
      this.#tidy();
    }, TIDY_MS);
    this.#look();
  }

  /** Resolves when each probe is answered. A later client finds the holds of the dead free. */
  async answered(): Promise<void> {
    await Promise.all([...this.#probes.values()].map(({ answered }) => answered));
  }

  [Symbol.dispose](): void {
    if (this.#isDisposed) return;
    this.#isDisposed = true;
    clearInterval(this.#tidying);
    clearTimeout(this.#nextLook);
    for (const probe of this.#probes.values()) probe.cancel();
    this.#tidy();
    this.#sockets.close();
  }

  get #now(): MachineTime {
    return { wallMs: Date.now(), uptimeMs: this.#uptimeOffsetMs + performance.now() };
  }

  #look(): void {
    clearTimeout(this.#nextLook);
    this.#nextLook = undefined;
    this.#rollCall.look(this.#server.sessions, this.#now);
    this.#perform();
  }

  /** Returns true if the server may answer a handshake. */
  admit(session: bigint): boolean {
    if (this.#isDisposed) return false;
    this.#rollCall.heard(session);
    this.#perform();
    try {
      if (this.#unstored !== undefined) storeSilences(this.#sockets.pathOf(SILENCE_FILE), this.#unstored);
      this.#unstored = undefined;
    } catch (err) {
      if (!this.#hasComplained)
        this.#log.error({ err }, `no process can connect until you remove ${SILENCE_FILE} from ${this.#sockets.path}`);
      this.#hasComplained = true;
    }
    return this.#unstored === undefined;
  }

  #perform(): void {
    for (const effect of this.#rollCall.drain()) {
      if (effect.type === 'store') this.#unstored = effect.record;
      else if (effect.type === 'probe') this.#probe(effect.session);
      else if (effect.type === 'report') this.#report(effect.waits);
      else this.#expire(effect.session, effect.reason);
    }
    if (!this.#rollCall.isSettled) this.#nextLook ??= setTimeout(() => this.#look(), LOOK_MS);
  }

  #probe(session: bigint): void {
    const probe = new LivenessProbe(this.#sockets, session, this.#view);
    this.#probes.set(session, probe);
    void probe.ended.then((end) => {
      if (this.#isDisposed) return;
      this.#rollCall.probeEnded(session, end);
      this.#perform();
      if (this.#probes.get(session) === probe) this.#probes.delete(session);
    });
  }

  #expire(session: bigint, reason: 'gone' | 'silent'): void {
    if (!this.#server.expireSession(session)) return;
    const message =
      reason === 'gone'
        ? 'a process has ended without closing its coordinator, or has given up its session, so all that it held is free'
        : 'a session has been silent for its whole timeout, so all that it held is free';
    this.#log.info({ sessionId: formatSessionId(session), holderPid: this.#probes.get(session)?.pid }, message);
  }

  #report(waits: readonly (readonly [session: bigint, leftMs: number])[]): void {
    const { tree } = this.#server;
    const holders = waits.filter(([session]) => tree.firstEphemeralsOf(session, 1).count > 0);
    if (holders.length === 0) return;
    const leftMs = holders.reduce((longest, [, ms]) => Math.max(longest, Math.ceil(ms)), 0);
    const named = holders.slice(0, NAMED_MAX).map(([session]) => {
      const [pid, { paths, count }] = [this.#probes.get(session)?.pid, tree.firstEphemeralsOf(session, NAMED_MAX)];
      const owner = `session ${formatSessionId(session)}${pid === undefined ? '' : ` of process ${pid}`}`;
      return `${owner} holds ${paths.join(', ')}${count > NAMED_MAX ? ' and more' : ''}`;
    });
    this.#log.warn(
      { directory: this.#directory, sessions: holders.length, leftMs },
      `wait up to ${Math.ceil(leftMs / 1_000)} s for the locks, leaderships and tasks of ${holders.length} earlier session(s). Their processes have not come back, as after a restore or a copy, but may still live: ${named.join('; ')}`,
    );
  }

  #tidy(): void {
    // A server that has stopped may not know all sessions.
    if (this.#server.status.serving) removeLivenessSockets(this.#sockets, new Map(this.#server.sessions).keys());
  }
}
