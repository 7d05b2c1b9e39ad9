/** Forwards the events of servers and disks to the trace, the checkers and the coverage counts. */

import { InvariantError } from '@quorate/protocol';
import type { Config, Effect, Input, Sid, Snapshot, StoredImage, WireViolation } from '@quorate/zab';
import { WorkChecker } from '../check/work-checker.js';
import type { ZabChecker } from '../check/zab-checker.js';
import type { SimWorld } from '../sim-world.js';
import type { ByteFault } from '../world/byte-faults.js';
import { type DiskOrder, givesVote } from '../world/disk-content.js';
import { DiskError, type PowerLoss } from '../world/server-disk.js';
import type { EnsembleObserver } from '../world/sim-ensemble.js';
import { ChangeCoverage } from './change-coverage.js';

export class EnsembleRecorder implements EnsembleObserver {
  readonly #world: SimWorld;
  /** Undefined once the store has gone back. The properties of Zab speak of one history. */
  #checker: ZabChecker | undefined;
  readonly #reference: ZabChecker['reference'];
  readonly #changes: ChangeCoverage;
  readonly #work: WorkChecker;
  readonly #onEffect: (sid: Sid, effect: Effect) => void;
  /** Learners between NEWLEADER and UPTODATE. */
  readonly #synchronizing = new Set<Sid>();

  /** @param onEffect called for every effect, after the checkers. */
  constructor(world: SimWorld, checker: ZabChecker, onEffect: (sid: Sid, effect: Effect) => void) {
    this.#world = world;
    this.#checker = checker;
    this.#reference = checker.reference;
    this.#changes = new ChangeCoverage(checker.reference, world.sometimes);
    this.#work = new WorkChecker(world.verdict, world.knobs.tickTimeMs, (sid) => world.ensemble.clock(sid).now());
    this.#onEffect = onEffect;
  }

  onInput(sid: Sid, input: Input): void {
    this.#world.trace.onInput(sid, input);
    this.#checker?.onInput(sid, input);
    if (input.type !== 'leaderMessage') return;
    const { type } = input.message;
    if (type === 'NEWLEADER') this.#synchronizing.add(sid);
    else if (type === 'UPTODATE') this.#synchronizing.delete(sid);
    else if (type === 'COMMIT' && this.#synchronizing.has(sid)) this.#world.sometimes.note('commit between NEWLEADER and UPTODATE');
  }

  onEffect(sid: Sid, effect: Effect): void {
    this.#world.trace.onEffect(sid, effect);
    this.#noteEffect(sid, effect);
    this.#changes.onEffect(sid, effect);
    this.#checker?.onEffect(sid, effect);
    this.#work.onEffect(sid, effect);
    this.#onEffect(sid, effect);
  }

  /** Counts the conditions that an effect shows. Must run before the checkers update the view. */
  #noteEffect(sid: Sid, effect: Effect): void {
    if (effect.type === 'sendToLearner') {
      const { type } = effect.message;
      if (type === 'DIFF') this.#world.sometimes.note('DIFF sent');
      else if (type === 'TRUNC') this.#world.sometimes.note('TRUNC sent');
      else if (type === 'SNAP') this.#world.sometimes.note('SNAP sent');
    } else if (effect.type === 'status') {
      this.#synchronizing.delete(sid);
      const view = this.#reference.server(sid);
      const { state, serving, epoch } = effect.status;
      if (view.leads && state !== 'LEADING' && view.ordered !== view.delivered)
        this.#world.sometimes.note('leader lost with proposals that were not delivered');
      if (state === 'LEADING' && serving) this.#world.sometimes.note(view.leads ? 'epoch begun without an election' : 'leader established');
      if (view.leads && state === 'FOLLOWING' && epoch > 0) this.#world.sometimes.note('leadership handed over');
    }
  }

  onStart(sid: Sid, config: Config): void {
    this.#checker?.onStart(sid, config);
  }

  onDown(sid: Sid): void {
    this.#changes.onDown(sid);
    this.#work.onDown(sid);
    const view = this.#reference.server(sid);
    if (view.leads && view.ordered !== view.delivered) this.#world.sometimes.note('leader lost with proposals that were not delivered');
    this.#synchronizing.delete(sid);
    this.#world.trace.note(sid, sid, () => 'is down');
    this.#world.trace.recorder?.onDown(sid);
    this.#checker?.onDown(sid);
  }

  onGoingBack(): void {
    this.#checker = undefined;
  }

  onFailure(sid: Sid, error: Error): void {
    if (error instanceof DiskError) {
      this.#world.sometimes.note('server stopped by its disk');
      this.#world.trace.note(sid, sid, () => `stops: ${error.message}`);
      return;
    }
    const property = error instanceof InvariantError ? 'Invariant' : 'UnexpectedException';
    this.#world.verdict.fail(property, `server ${sid} stopped with an error: ${error.stack ?? error.message}`);
  }

  // Byte channels

  onByteFault(sid: Sid, fault: ByteFault): void {
    this.#world.sometimes.note(`bytes ${fault}`);
    this.#world.trace.note(sid, sid, () => `sends or gets bytes ${fault}`);
  }

  onViolation(sid: Sid, { rule, message, peer }: WireViolation): void {
    this.#world.trace.note(sid, peer ?? 0, () => `finds ${rule} on a channel with S${peer}: ${message}`);
    if (this.#world.knobs.spoilPermille === 0)
      this.#world.verdict.fail('NoFalseAlarm', `server ${sid} reported ${rule} on a channel that worked correctly: ${message}`);
    else this.#world.sometimes.note(`found: ${rule}`);
  }

  // Disks

  onFlushed(sid: Sid, order: DiskOrder): void {
    if (order.type === 'saveMark' && givesVote(order.mark)) this.#world.sometimes.note('vote given back');
    if (order.type === 'mend') this.#world.sometimes.note('store mended');
    if (order.type === 'truncate') this.#world.sometimes.note('history cut on disk');
    else if (order.type === 'installSnapshot') this.#world.sometimes.note('snapshot of the leader installed on disk');
    this.#world.trace.recorder?.onFlushed(sid, order);
    this.#checker?.onFlushed(sid, order);
  }

  onSnapshotSaved(sid: Sid, snapshot: Snapshot): void {
    this.#world.sometimes.note('own snapshot saved');
    this.#checker?.onSnapshotSaved(sid, snapshot);
  }

  onStoreLost(sid: Sid, image: StoredImage): void {
    this.#checker?.onStoreLost(sid, image);
  }

  onRecovered(sid: Sid, image: StoredImage): void {
    const { acceptedEpoch, currentEpoch, mark, damage } = image;
    const flaws = `${mark === undefined ? ', not marked' : ''}${damage === undefined ? '' : `, ${damage}`}`;
    this.#world.trace.note(
      sid,
      currentEpoch,
      () => `has read its disk: acceptedEpoch ${acceptedEpoch}, currentEpoch ${currentEpoch}${flaws}`,
    );
    this.#world.trace.recorder?.onRecovered(sid, image);
    this.#checker?.onRecovered(sid, image);
  }

  onPowerLost(sid: Sid, loss: PowerLoss): void {
    if (loss.unflushed > 0) this.#world.sometimes.note('crash with unflushed orders');
    if (loss.torn) this.#world.sometimes.note('crash that tears a run');
    if (loss.snapshots > 0) this.#world.sometimes.note('crash while a snapshot is saved');
    this.#world.trace.note(
      sid,
      loss.survived,
      () => `of ${loss.unflushed} unflushed orders ${loss.survived} survive${loss.torn ? ', the next in part' : ''}`,
    );
  }
}
