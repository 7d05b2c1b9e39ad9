/**
 * Decides when a connection needs a ping, and when the client gives it up (ZooKeeper: class
 * `ClientCnxn.SendThread`).
 *
 * The client sends a ping if it has sent nothing for a third of the session timeout. It gives up
 * the connection if it has heard nothing for two thirds. The last third is left to find another
 * server before the session expires. Messages only note the time, and one timer checks both times.
 */
import type { Clock, Timer } from '@quorate/ports';

export class Heartbeat {
  readonly #clock: Clock;
  readonly #onIdle: (now: number) => void;
  readonly #onSilent: () => void;
  #timeoutMs = 0;
  #sentAt = 0;
  #heardAt = 0;
  #dueAt = 0;
  #wallDueAt = 0;
  /** True if the process stalled, and the connection is given more time. */
  #hasMoreTime = false;
  /**
   * The longest delay of the timer on the last connection, in milliseconds; 0 if no delay reached a
   * sixth of the timeout. It includes the time for which the computer slept.
   */
  stoodStillMs = 0;
  #timer: Timer | undefined;

  /**
   * @param onIdle is called if nothing was sent for a third of the timeout. It must send a ping.
   * The heartbeat has noted that as sent.
   * @param onSilent is called if nothing was heard for two thirds of the timeout. It must give up
   * the connection. The heartbeat has stopped by then.
   */
  constructor(clock: Clock, onIdle: (now: number) => void, onSilent: () => void) {
    this.#clock = clock;
    this.#onIdle = onIdle;
    this.#onSilent = onSilent;
  }

  start(timeoutMs: number): void {
    this.#timer?.cancel();
    this.#timeoutMs = timeoutMs;
    this.#sentAt = this.#heardAt = this.#clock.now();
    this.#hasMoreTime = false;
    this.stoodStillMs = 0;
    this.#arm();
  }

  stop(): void {
    if (this.#timer !== undefined) this.#noteDelay();
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** Notes that something is sent now. Returns the time. */
  sent(): number {
    this.#sentAt = this.#clock.now();
    return this.#sentAt;
  }

  heard(): void {
    this.#heardAt = this.#clock.now();
    this.#hasMoreTime = false;
  }

  /** True if nothing was heard for a third of the timeout. */
  get isQuiet(): boolean {
    return this.#clock.now() - this.#heardAt >= this.#timeoutMs / 3;
  }

  #arm(): void {
    const now = this.#clock.now();
    const silentAt = this.#hasMoreTime ? now + this.#timeoutMs / 6 : this.#silentAt;
    this.#dueAt = Math.min(this.#idleAt, silentAt);
    this.#wallDueAt = this.#clock.wallNow() + this.#dueAt - now;
    this.#timer = this.#clock.setTimer(this.#dueAt - now, () => this.#checkTimes());
    // The timer must not keep the process alive: the socket of a connection does that, and a
    // connection within the process is not meant to.
    this.#timer.unref?.();
  }

  #noteDelay(): void {
    const lateMs = Math.max(this.#clock.now() - this.#dueAt, this.#clock.wallNow() - this.#wallDueAt);
    if (lateMs >= this.#timeoutMs / 6) this.stoodStillMs = Math.max(this.stoodStillMs, lateMs);
  }

  #checkTimes(): void {
    this.#noteDelay();
    const now = this.#clock.now();
    if (now >= this.#silentAt) {
      // If the timer is this late, the process itself stalled. Then answers may have arrived
      // that were not read yet, so they are read before the client gives up the connection.
      const stoodStill = now - this.#dueAt >= this.#timeoutMs / 6;
      if (!stoodStill) {
        this.stop();
        this.#onSilent();
        return;
      }
      this.#hasMoreTime = true;
    }
    if (now >= this.#idleAt) {
      this.#sentAt = now;
      this.#onIdle(now);
    }
    this.#arm();
  }

  get #idleAt(): number {
    return this.#sentAt + this.#timeoutMs / 3;
  }

  get #silentAt(): number {
    return this.#heardAt + (this.#timeoutMs * 2) / 3;
  }
}
