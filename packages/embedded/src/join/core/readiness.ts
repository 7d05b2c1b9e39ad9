/**
 * Decides when an instance is ready, which tells an orchestrator that it may stop the next one.
 *
 * The leader's word is not enough: it takes syncLimit to notice a computer that has died silently.
 * So the instance asks the leader and every voter itself. Only answers count that it has asked for
 * after it was last found unready.
 */
import type { Config, Server } from '@quorate/server';
import type { Directory } from './directory.js';
import { SICK_DISK } from './explanations.js';
import type { Greeting, Settled } from './greeting.js';
import { idOf } from './roster.js';

export interface MemberView {
  readonly id: string;
  readonly server: Server;
  readonly config: Config;
  /** The leader's latest greeting; undefined if this instance leads. */
  readonly leader: Greeting | undefined;
  /** The leader's latest verdict. */
  readonly settled: Settled | undefined;
  /** True if a spare is expected to take an absent voter's vote. */
  readonly autopilot: boolean;
}

/** One question whether the instance is ready. */
export class Confirmation {
  readonly #directory: Directory;
  /** The number of probes that are too old for an answer. */
  #staleProbes: number;

  constructor(directory: Directory) {
    this.#directory = directory;
    this.#staleProbes = directory.probeCount;
  }

  /** Discards the answers so far. */
  restart(): void {
    this.#staleProbes = this.#directory.probeCount;
  }

  /** Asks for the answers that are missing. Returns what it waits for, or undefined if nothing. */
  step(view: MemberView): string | undefined {
    const { id, config, server, leader, settled } = view;
    const voters = config.voters.map((sid) => idOf(config, sid));
    const staying = settled?.staying ?? [];
    if (settled === undefined || !staying.includes(id)) {
      this.restart();
      if (leader !== undefined) this.#directory.probeInstance(leader.id);
      if (settled?.stalled.includes(id) === true) return 'the leader finds the disk of this instance too slow: check its volume';
      return 'the leader has not yet settled who votes';
    }
    const spare = view.autopilot ? this.#awaitedSpare(voters, settled) : undefined;
    if (spare !== undefined) {
      this.restart();
      for (const other of [spare.id, leader?.id ?? '']) this.#directory.probeInstance(other);
      return `a voter is absent, and the spare at ${spare.address} is not synchronized yet`;
    }
    const witnesses = [...voters.filter((voter) => voter !== id && staying.includes(voter)), ...(leader === undefined ? [] : [leader.id])];
    const doubted = witnesses.filter((witness) => this.#isSick(witness) || !this.#confirms(witness, server.status.epoch));
    const [first] = doubted;
    if (first === undefined) return undefined;
    for (const witness of [...doubted, leader?.id ?? '']) this.#directory.probeInstance(witness);
    const address = this.#directory.greetingOf(first)?.address ?? first;
    return `the leader counts on the voter at ${address}, which this instance cannot confirm (${this.#doubtAbout(first)})`;
  }

  /** Returns a running spare that the leader lacks, if an absence has used up the tolerance. */
  #awaitedSpare(voters: readonly string[], { staying, stalled }: Settled): Greeting | undefined {
    const running = voters.filter((voter) => staying.includes(voter)).length;
    if (running === voters.length || running - 1 > voters.length / 2) return undefined;
    const spares = this.#directory.sameEnsemble.filter(({ id, phase }) => phase === 'RUNNING' && !voters.includes(id));
    return spares.find(({ id }) => !staying.includes(id) && !stalled.includes(id) && !this.#isSick(id));
  }

  #isSick(id: string): boolean {
    return this.#directory.greetingOf(id)?.process.hasSickDisk === true;
  }

  #doubtAbout(id: string): string {
    if (!this.#directory.isPresent(id)) return this.#directory.absenceOf(id);
    if (this.#isSick(id)) return SICK_DISK;
    return this.#directory.hasAnsweredSince(id, this.#staleProbes) ? 'it does not serve, or is stopping' : 'no reply yet';
  }

  #confirms(id: string, epoch: number): boolean {
    const greeting = this.#directory.greetingOf(id);
    if (greeting === undefined || !this.#directory.hasAnsweredSince(id, this.#staleProbes)) return false;
    const { phase, isFounded, process, settled } = greeting;
    // The verdict of a leaving leader already counts it out.
    if (isFounded !== true || (phase !== 'RUNNING' && (settled?.staying.includes(id) ?? true))) return false;
    return process.server?.epoch === epoch && process.server.votes;
  }
}
