/** Forwards the events of servers and disks to the trace, the checkers and the coverage counts. */
import { InvariantError } from '@quorate/protocol';
import type { Config, Effect, Input, Sid, Snapshot, StoredImage, WireViolation } from '@quorate/zab';
import type { Sometimes } from '../check/sometimes.js';
import type { Verdict } from '../check/verdict.js';
import type { ZabChecker } from '../check/zab-checker.js';
import type { Trace } from '../trace/trace.js';
import { type DiskOrder, givesVote } from '../world/disk-content.js';
import { DiskError } from '../world/sim-disk.js';
import type { EnsembleObserver } from '../world/sim-ensemble.js';
import type { SpoilFault } from '../world/spoil.js';
import { ChangeCoverage } from './change-coverage.js';

export class EnsembleRecorder implements EnsembleObserver {
  readonly #trace: Trace;
  /** Undefined once the store has gone back. The properties of Zab speak of one history. */
  #checker: ZabChecker | undefined;
  readonly #witness: ZabChecker['witness'];
  readonly #sometimes: Sometimes;
  readonly #changes: ChangeCoverage;
  readonly #verdict: Verdict;
  readonly #onEffect: (sid: Sid, effect: Effect) => void;
  /** True if the byte channels keep their contract, so any reported violation is a false alarm. */
  readonly #channelsAreLegal: boolean;
  /** Learners between NEWLEADER and UPTODATE. */
  readonly #synchronizing = new Set<Sid>();

  constructor(options: {
    readonly trace: Trace;
    readonly checker: ZabChecker;
    readonly sometimes: Sometimes;
    readonly verdict: Verdict;
    /** Called for every effect, after the checkers. */
    readonly onEffect: (sid: Sid, effect: Effect) => void;
    readonly channelsAreLegal: boolean;
  }) {
    this.#trace = options.trace;
    this.#checker = options.checker;
    this.#witness = options.checker.witness;
    this.#sometimes = options.sometimes;
    this.#changes = new ChangeCoverage(options.checker.witness, options.sometimes);
    this.#verdict = options.verdict;
    this.#onEffect = options.onEffect;
    this.#channelsAreLegal = options.channelsAreLegal;
  }

  onInput(sid: Sid, input: Input): void {
    this.#trace.onInput(sid, input);
    this.#checker?.onInput(sid, input);
    if (input.type !== 'leaderMessage') return;
    const { type } = input.message;
    if (type === 'NEWLEADER') this.#synchronizing.add(sid);
    else if (type === 'UPTODATE') this.#synchronizing.delete(sid);
    else if (type === 'COMMIT' && this.#synchronizing.has(sid)) this.#sometimes.note('commit between NEWLEADER and UPTODATE');
  }

  onEffect(sid: Sid, effect: Effect): void {
    this.#trace.onEffect(sid, effect);
    this.#noteEffect(sid, effect);
    this.#changes.onEffect(sid, effect);
    this.#checker?.onEffect(sid, effect);
    this.#onEffect(sid, effect);
  }

  /** Counts the conditions that an effect shows. Must run before the checkers update the view. */
  #noteEffect(sid: Sid, effect: Effect): void {
    if (effect.type === 'sendToLearner') {
      const { type } = effect.message;
      if (type === 'DIFF') this.#sometimes.note('DIFF sent');
      else if (type === 'TRUNC') this.#sometimes.note('TRUNC sent');
      else if (type === 'SNAP') this.#sometimes.note('SNAP sent');
    } else if (effect.type === 'status') {
      this.#synchronizing.delete(sid);
      const view = this.#witness.server(sid);
      const { state, serving, epoch } = effect.status;
      if (view.leads && state !== 'LEADING' && view.ordered !== view.delivered)
        this.#sometimes.note('leader lost with proposals that were not delivered');
      if (state === 'LEADING' && serving) this.#sometimes.note(view.leads ? 'epoch begun without an election' : 'leader established');
      if (view.leads && state === 'FOLLOWING' && epoch > 0) this.#sometimes.note('leadership handed over');
    }
  }

  onStart(sid: Sid, config: Config): void {
    this.#checker?.onStart(sid, config);
  }

  onDown(sid: Sid): void {
    this.#changes.onDown(sid);
    const view = this.#witness.server(sid);
    if (view.leads && view.ordered !== view.delivered) this.#sometimes.note('leader lost with proposals that were not delivered');
    this.#synchronizing.delete(sid);
    this.#trace.note(sid, sid, () => 'is down');
    this.#trace.recorder?.onDown(sid);
    this.#checker?.onDown(sid);
  }

  onGoingBack(): void {
    this.#checker = undefined;
  }

  onFailure(sid: Sid, error: Error): void {
    if (error instanceof DiskError) {
      this.#sometimes.note('server stopped by its disk');
      this.#trace.note(sid, sid, () => `stops: ${error.message}`);
      return;
    }
    const property = error instanceof InvariantError ? 'Invariant' : 'UnexpectedException';
    this.#verdict.fail(property, `server ${sid} stopped with an error: ${error.stack ?? error.message}`);
  }

  // Byte channels

  onSpoilt(sid: Sid, fault: SpoilFault): void {
    this.#sometimes.note(`bytes ${fault}`);
    this.#trace.note(sid, sid, () => `sends or gets bytes ${fault}`);
  }

  onViolation(sid: Sid, { rule, message, peer }: WireViolation): void {
    this.#trace.note(sid, peer ?? 0, () => `finds ${rule} on a channel with S${peer}: ${message}`);
    if (this.#channelsAreLegal)
      this.#verdict.fail('NoFalseAlarm', `server ${sid} reported ${rule} on a channel that worked correctly: ${message}`);
    else this.#sometimes.note(`found: ${rule}`);
  }

  // Disks

  onFlushed(sid: Sid, order: DiskOrder): void {
    if (order.type === 'saveMark' && givesVote(order.mark)) this.#sometimes.note('vote given back');
    if (order.type === 'mend') this.#sometimes.note('store mended');
    if (order.type === 'truncate') this.#sometimes.note('history cut on disk');
    else if (order.type === 'installSnapshot') this.#sometimes.note('snapshot of the leader installed on disk');
    this.#trace.recorder?.onFlushed(sid, order);
    this.#checker?.onFlushed(sid, order);
  }

  onSnapshotSaved(sid: Sid, snapshot: Snapshot): void {
    this.#sometimes.note('own snapshot saved');
    this.#checker?.onSnapshotSaved(sid, snapshot);
  }

  onStoreLost(sid: Sid, image: StoredImage): void {
    this.#checker?.onStoreLost(sid, image);
  }

  onRecovered(sid: Sid, image: StoredImage): void {
    const { acceptedEpoch, currentEpoch, mark, damage } = image;
    this.#trace.note(
      sid,
      image.currentEpoch,
      () =>
        `has read its disk: acceptedEpoch ${acceptedEpoch}, currentEpoch ${currentEpoch}${mark === undefined ? ', not marked' : ''}${damage === undefined ? '' : `, ${damage}`}`,
    );
    this.#trace.recorder?.onRecovered(sid, image);
    this.#checker?.onRecovered(sid, image);
  }

  onPowerLost(
    sid: Sid,
    loss: { readonly unflushed: number; readonly survived: number; readonly torn: boolean; readonly snapshots: number },
  ): void {
    if (loss.unflushed > 0) this.#sometimes.note('crash with unflushed orders');
    if (loss.torn) this.#sometimes.note('crash that tears a run');
    if (loss.snapshots > 0) this.#sometimes.note('crash while a snapshot is saved');
    this.#trace.note(
      sid,
      loss.survived,
      () => `of ${loss.unflushed} unflushed orders ${loss.survived} survive${loss.torn ? ', the next in part' : ''}`,
    );
  }
}
