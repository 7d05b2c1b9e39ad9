/**
 * Decides when the owner of a partition saves its progress.
 *
 * Normally it saves after the work, for many messages at once. It also saves before a try:
 * - for its first message,
 * - after a failed try,
 * - for each of the first `CAREFUL_MESSAGES`, if the previous owner left a message unfinished.
 *
 * A try is recorded just before the handler runs, so an idle owner uses up no tries.
 */
import type { CallOptions, Client, Timer } from 'quorate';
import type { OwnProgress, Progress } from './progress.ts';

/** The longest delay before progress is saved. This much work is repeated if a consumer dies. */
const NOTE_MS = 50;

export interface NoteEvents {
  /** Called after each save. The next save waits for it. */
  readonly onNoted?: ((position: number) => Promise<void>) | undefined;
  /** Called if a background save fails. */
  readonly onFailed: (error: unknown) => void;
}

/** The number of messages that are recorded one by one after an owner left one unfinished. */
const CAREFUL_MESSAGES = 100;

export class Notes {
  readonly #client: Client;
  readonly #own: OwnProgress;
  readonly #events: NoteEvents;
  /** The position of the last handled message. */
  #position: number;
  /** The number of tries of the next message that failed or died with their owner. */
  #failed: number;
  /** The number of tries started for the next message. The next save writes this number. */
  #begun: number;
  /** The number of messages that must still be recorded one by one. */
  #careful: number;
  #timer: Timer | undefined;
  /** The chain of saves. After one fails, no later save runs. */
  #written: Promise<void> = Promise.resolve();

  constructor(client: Client, own: OwnProgress, { position, begun }: Progress, events: NoteEvents) {
    this.#client = client;
    this.#own = own;
    this.#events = events;
    this.#position = position;
    this.#failed = begun;
    this.#begun = begun;
    this.#careful = begun > 0 ? CAREFUL_MESSAGES : 1;
  }

  /** The number of the try that comes next. */
  get attempt(): number {
    return this.#failed + 1;
  }

  /**
   * Records the start of a try, if necessary.
   * @throws as `OwnProgress.save`, also if an earlier save has failed.
   */
  async begin(): Promise<void> {
    if (this.#failed === 0 && this.#careful === 0) return;
    this.#begun = this.attempt;
    await this.#write();
  }

  /** Records a failed try. @throws as `begin`. */
  async failed(): Promise<void> {
    this.#failed++;
    this.#begun = this.#failed;
    await this.#write();
  }

  /** Marks a message as handled or dead, and schedules a save. */
  handled(position: number): void {
    this.#position = position;
    this.#failed = 0;
    this.#begun = 0;
    if (this.#careful > 0) this.#careful--;
    this.#timer ??= this.#client.clock.setTimer(NOTE_MS, () => {
      this.#timer = undefined;
      this.#write().catch(this.#events.onFailed);
    });
  }

  /**
   * Saves the final progress, without counting an interrupted try. Saves nothing if the session may
   * have expired, because the next owner may have started.
   */
  async end(): Promise<void> {
    this.#timer?.cancel();
    this.#begun = this.#failed;
    await this.#write().catch(() => {});
  }

  #write(): Promise<void> {
    const options: CallOptions = { signal: this.#client.leaseSignal };
    this.#written = this.#written.then(async () => {
      const position = this.#position;
      await this.#own.save({ position, begun: this.#begun }, options);
      await this.#events.onNoted?.(position);
    });
    return this.#written;
  }
}
