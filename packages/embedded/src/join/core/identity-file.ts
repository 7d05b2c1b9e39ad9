/** Holds the durable identity, and runs the slow work of an instance one task at a time. */
import { assert } from '@quorate/protocol';
import type { Completion } from '@quorate/server';
import type { Files } from './host.js';
import type { Identity } from './identity.js';

export type Task = (done: Completion) => void;

export class IdentityFile {
  readonly #files: Files;
  readonly #onIdle: Completion;
  #identity: Identity;
  #isBusy = false;

  /** @param onIdle called after each `run`, with the error that ended it early. */
  constructor(identity: Identity, files: Files, onIdle: Completion) {
    this.#identity = identity;
    this.#files = files;
    this.#onIdle = onIdle;
  }

  /** The identity that is durable. */
  get identity(): Identity {
    return this.#identity;
  }

  get isBusy(): boolean {
    return this.#isBusy;
  }

  /** Runs tasks in order. */
  run(...tasks: readonly Task[]): void {
    assert(!this.#isBusy, 'tasks do not overlap');
    this.#isBusy = true;
    const next = (index: number, error?: Error): void => {
      const task = tasks[index];
      if (error === undefined && task !== undefined) return task((failure) => next(index + 1, failure));
      this.#isBusy = false;
      this.#onIdle(error);
    };
    next(0);
  }

  /** Returns a task that changes some fields of the identity. */
  update(changes: Partial<Identity>): Task {
    return (done) => this.replace({ ...this.#identity, ...changes })(done);
  }

  /** Returns a task that replaces the identity. */
  replace(identity: Identity): Task {
    return (done) =>
      this.#files.saveIdentity(identity, (error) => {
        if (error === undefined) this.#identity = identity;
        done(error);
      });
  }
}
