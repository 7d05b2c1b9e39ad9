/** Holds a user's transport to its rules during a run under faults, and after it. */
import { platformWarning } from '@quorate/ports/internal';
import type { FaultSchedule } from '../faults/schedule.js';
import type { End } from '../monitors/channel-end.js';
import type { Finding } from '../monitors/contract-error.js';
import { explainSilence, explainUnreportedClose } from '../monitors/diagnosis.js';
import { nameRule, RULES } from '../monitors/rules.js';
import { TransportMonitor } from '../monitors/transport-monitor.js';
import { ENDING_MS, type ScenarioSimulator } from '../scenario/scenario-simulator.js';

/** The time after which a message that was overtaken counts as lost. */
const LATE_MS = 100;
/** The size of the largest request that a server takes by default. */
const REQUEST_BYTES = 1024 * 1024;

export class TransportWatch {
  readonly monitor = new TransportMonitor({ report: (explain) => this.#onViolation(explain) });
  readonly #world: ScenarioSimulator;
  #explain: (() => Finding) | undefined;

  /** Call this before the faults are started, so that the monitor learns of them first. */
  constructor(world: ScenarioSimulator, schedule: FaultSchedule) {
    this.#world = world;
    const disturb = (): void => {
      if (!world.stage.isOver) this.monitor.isCalm = false;
    };
    for (const fault of schedule) if (!('program' in fault)) world.clock.setTimer(fault.atMs, disturb);
  }

  /**
   * Takes the channels from the servers, uses them once more, and closes them. While the servers
   * have them, their timeouts hide a channel that is silent or a close that is lost.
   */
  async finish(): Promise<void> {
    const { monitor } = this;
    monitor.isTakenOver = true;
    const learners = monitor.ends.filter(({ isOpen, received }) => isOpen && received.some(({ type }) => type === 'UPTODATE'));
    for (const [index, learner] of learners.entries())
      if (learner.peer?.isOpen) await this.#tryChannel(learner, learner.peer, index % 2 === 0 ? learner : learner.peer);
    monitor.finish();
    if (this.#explain !== undefined) this.#fail(this.#explain());
  }

  async #tryChannel(learner: End, leader: End, closer: End): Promise<void> {
    const { monitor } = this;
    const other = closer === learner ? leader : learner;
    for (const end of [learner, leader]) {
      monitor.send(end, { type: 'SYNC', tag: 0 });
      await this.#until(() => end.isDelivered || !learner.isOpen || !leader.isOpen, explainSilence, end);
    }
    // A fault may have broken the channel. If it has not, nothing can from now on.
    if (!learner.isOpen || !leader.isOpen) return;
    const bytes = Math.min(REQUEST_BYTES, learner.server.transport.payloadBytesMax ?? REQUEST_BYTES);
    monitor.send(closer, { type: 'REVALIDATE', payload: new Uint8Array(bytes) });
    await this.#until(() => closer.isDelivered, explainSilence, closer);
    monitor.send(closer, { type: 'SYNC', tag: 1 });
    monitor.close(closer);
    await this.#until(() => !other.isOpen, explainUnreportedClose, other);
    if (!closer.isDelivered) this.#fail(explainSilence(closer));
  }

  async #until(holds: () => boolean, explain: (end: End) => Finding, end: End): Promise<void> {
    await this.#world.runUntil(holds, this.#world.clock.now() + ENDING_MS);
    if (!holds()) this.#fail(explain(end));
  }

  #onViolation(explain: () => Finding): void {
    this.#explain = explain;
    // The servers must not see the wrong callback, or their checkers would blame Zab.
    this.monitor.isTakenOver = true;
    if (explain().isTentative) this.#world.clock.setTimer(LATE_MS, () => this.#fail(explain()));
    else this.#fail(explain());
  }

  #fail({ rule, detail }: Finding): void {
    if (this.#world.verdict.isClean) this.#world.stage.fail(rule, detail);
  }
}

/** Warns if a transport has passed although some of its rules were never put to the test. */
export function warnOfUntriedRules(unreached: readonly string[]): void {
  const untried = Object.values(RULES)
    .map(nameRule)
    .filter((rule) => unreached.includes(rule));
  if (untried.length > 0)
    platformWarning(`the transport has passed without a test of ${untried.join(', ')}. Use two or more servers, and more runs`);
}
