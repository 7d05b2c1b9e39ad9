/**
 * Knows if a process of the service takes zxids for fencing tokens: a program without
 * a coordinator (docs/decisions/services.md#fencing-tokens).
 *
 * The leader sets the tokens' offset to 0 before such a process can write, because its greeting
 * arrives before it opens a channel of Zab.
 */
import { membersOf } from '@quorate/protocol/internal';
import type { Config } from '@quorate/server';
import type { Directory } from './directory.js';
import type { Greeting } from './greeting.js';
import type { Settings } from './host.js';
import { idOf } from './roster.js';

/** The warning of a founder whose tokens are zxids, which the last ensemble may have exceeded. */
export const TOKENS_ANEW =
  'this ensemble is new, so fencing tokens begin anew, from the clock: if a database refuses them, set server.minFencingToken';

export class TokenUsers {
  readonly #directory: Directory;
  readonly #readsSpans: boolean;
  /** True if another instance has such a process. Until the first review, that is assumed. */
  #hasPlainPeers = true;

  constructor({ servesCoordinators = false }: Settings, directory: Directory) {
    this.#directory = directory;
    this.#readsSpans = servesCoordinators;
  }

  /** True while every client of this instance's server reads the spans of tokens. */
  get readsSpans(): boolean {
    return this.#readsSpans;
  }

  get hasPlainUsers(): boolean {
    return !this.#readsSpans || this.#hasPlainPeers;
  }

  /** Notes a greeting of the same ensemble. It comes before any request from its sender. */
  hear(greeting: Greeting): void {
    this.#hasPlainPeers ||= isPlain(greeting);
  }

  /** Forgets the instances that have left or were upgraded. */
  review(config: Config): void {
    if (!this.#readsSpans || !this.#hasPlainPeers) return;
    const members = membersOf(config).flatMap((sid) => this.#directory.greetingOf(idOf(config, sid)) ?? []);
    this.#hasPlainPeers = [...members, ...this.#directory.sameEnsemble].some(isPlain);
  }
}

function isPlain({ process }: Greeting): boolean {
  return !process.readsSpans;
}
