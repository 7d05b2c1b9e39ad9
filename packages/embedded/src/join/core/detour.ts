/**
 * Chooses the *stand-in*: a sound voter that serves the clients of this instance, while a slow disk
 * or link keeps its own server from serving.
 *
 * The clients reach it through its `listen` port, and have the same rights there. Meanwhile the log
 * and a coordinator's `health.reason` say `the disk of … is slow or hangs`. They also say so if a
 * write to `instance.json` takes 10 s. A bootstrap needs the disks of all founders.
 *
 * The stand-in is asked once a tick whether it serves. It passes nothing on, so no loop can form.
 */
import type { Config, Server } from '@quorate/server';
import { linkObstacleOf } from '@quorate/zab/internal';
import type { Directory } from './directory.js';
import type { Greeting } from './greeting.js';
import type { Host, Settings } from './host.js';
import { idOf } from './roster.js';

/** The ticks for which the local server must serve before the clients are brought back. */
const RETURN_TICKS = 10;

/** The ticks without a confirmation after which a stand-in is asked, and after which all are. */
const ASK_TICKS = 1;
const SEARCH_TICKS = 3;

interface DetourOptions {
  readonly host: Host;
  readonly settings: Settings;
  readonly directory: Directory;
}

export class Detour {
  readonly #options: DetourOptions;
  #standIn: Greeting | undefined;
  /** The number of probes that are too old to confirm a stand-in. */
  #staleProbes = 0;
  #confirmedAtMs = 0;
  /** The last time at which the local server did not serve. */
  #neededAtMs = 0;

  constructor(options: DetourOptions) {
    this.#options = options;
  }

  /** The instance at which the clients belong; undefined for this one. */
  get standIn(): Greeting | undefined {
    return this.#standIn;
  }

  /** True if there is a stand-in, and it has lately answered that it serves. */
  get isServed(): boolean {
    const id = this.#standIn?.id;
    return id !== undefined && this.#options.directory.isPresent(id) && this.#ticksSince(this.#confirmedAtMs) < SEARCH_TICKS;
  }

  step(server: Server | undefined, config: Config): void {
    const { host, directory } = this.#options;
    if (server === undefined) return this.#stayLocal();
    if (this.#standIn !== undefined) {
      if (this.#hasConfirmed(this.#standIn.id)) this.#noteConfirmation();
      else if (this.#ticksSince(this.#confirmedAtMs) >= ASK_TICKS) directory.probeInstance(this.#standIn.id);
    }
    if (server.status.serving) {
      if (!this.isServed || this.#ticksSince(this.#neededAtMs) >= RETURN_TICKS) this.#stayLocal();
      return;
    }
    // A detour outlasts the trouble, because a recovered disk may have much to catch up on.
    const hasTrouble = server.status.sick === true || server.diskTrouble?.operation === 'write';
    if (this.#standIn === undefined && !hasTrouble) return this.#stayLocal();
    this.#neededAtMs = host.clock.now();
    if (!this.isServed) this.#search(server, config);
  }

  #search(server: Server, config: Config): void {
    const { host, directory } = this.#options;
    // A sick server knows that even a slow voter is much quicker.
    const voters = config.voters.filter((sid) => server.status.sick === true || !server.slowDisks.includes(sid));
    const ids = voters.map((sid) => idOf(config, sid));
    const able = directory.sameEnsemble.filter(({ id }) => ids.includes(id) && this.#hasConfirmed(id));
    const chosen = able.find(({ phase }) => phase === 'RUNNING') ?? able[0];
    if (chosen === undefined) {
      for (const id of ids) directory.probeInstance(id);
      return;
    }
    const { address } = chosen;
    this.#standIn = chosen;
    this.#noteConfirmation();
    const reason = linkObstacleOf(server) ?? 'the local disk is slow';
    host.log.warn({ address }, `the clients of this instance use the server at ${address}, because ${reason}`);
    // If the disk has stalled in an election, the server is not sick, and lets its clients wait.
    server.shedConnections(() => true);
  }

  /** Returns true if an instance has answered a new probe, and can serve the clients. */
  #hasConfirmed(id: string): boolean {
    const { directory } = this.#options;
    const { server, hasSickDisk } = directory.greetingOf(id)?.process ?? {};
    const isAble = server?.epoch !== undefined && hasSickDisk !== true;
    return isAble && directory.hasAnsweredSince(id, this.#staleProbes);
  }

  #noteConfirmation(): void {
    this.#staleProbes = this.#options.directory.probeCount;
    this.#confirmedAtMs = this.#options.host.clock.now();
  }

  #stayLocal(): void {
    const { host, directory } = this.#options;
    if (this.#standIn !== undefined) host.log.info({}, 'the clients of this instance return to its own server');
    this.#standIn = undefined;
    this.#staleProbes = directory.probeCount;
  }

  #ticksSince(ms: number): number {
    const { host, settings } = this.#options;
    return (host.clock.now() - ms) / settings.tickTimeMs;
  }
}
