/**
 * Counts and times the messages between a leader and its learners. The names are those of
 * ZooKeeper's `ServerMetrics`, and times are in milliseconds.
 */
import type { Zxid } from '@quorate/protocol';
import type { ServerOptions, Sid } from '@quorate/server';
import type { Counter, MetricRegistry, Summary } from '../exporter/metric-registry.js';

export type ReplicaInput = Parameters<NonNullable<ServerOptions['onInput']>>[0];
export type ReplicaEffect = Parameters<NonNullable<ServerOptions['onEffect']>>[0];
type Run = (ReplicaEffect & { readonly type: 'append' })['run'];
type Message = (ReplicaEffect & { readonly type: 'sendToLearner' })['message'];

/** The limit on tracked runs that await a quorum. Further runs are not timed. */
const WAITING_MAX = 10_000;

interface Proposed {
  /** The last txn of the run. */
  readonly zxid: Zxid;
  readonly atMs: number;
}

interface Learner {
  readonly sid: Sid;
  /** The run whose ACK is being timed. There is only one, so a silent learner costs no memory. */
  awaited: Proposed | undefined;
}

export class QuorumTimings {
  readonly #quorums: Summary;
  readonly #acks: Summary;
  readonly #proposals: Counter;
  readonly #commits: Counter;
  readonly #diffs: Counter;
  readonly #snaps: Counter;
  readonly #revalidations: Counter;
  readonly #proposalsReceived: Counter;
  readonly #commitsReceived: Counter;
  readonly #learners = new Map<number, Learner>();
  #isLeading = false;
  #waiting: Proposed[] = [];

  constructor(registry: MetricRegistry) {
    const until = 'from the proposal of txns until';
    this.#quorums = registry.summary('quorum_ack_latency', `leader: ${until} a quorum has them, in milliseconds`);
    this.#acks = registry.summary('ack_latency', `leader: ${until} the learner with this sid acknowledges them, in milliseconds`, ['key']);
    this.#proposals = registry.counter('proposal_count', 'leader: txns that were proposed');
    this.#commits = registry.counter('commit_count', 'leader: txns that were committed');
    this.#diffs = registry.counter('diff_count', 'leader: learners synchronized by DIFF or TRUNC');
    this.#snaps = registry.counter('snap_count', 'leader: learners that were given a snapshot');
    this.#revalidations = registry.counter('revalidate_count', 'leader: session revalidations requested by learners');
    this.#proposalsReceived = registry.counter('learner_proposal_received_count', 'learner: txns that the leader has proposed');
    this.#commitsReceived = registry.counter('learner_commit_received_count', 'learner: txns that the leader has committed');
  }

  set isLeading(isLeading: boolean) {
    this.#isLeading = isLeading;
    if (isLeading) return;
    this.#waiting = [];
    for (const learner of this.#learners.values()) learner.awaited = undefined;
  }

  onInput(input: ReplicaInput, nowMs: () => number): void {
    switch (input.type) {
      case 'propose':
        this.#proposals.inc(input.payloads.length);
        return;
      case 'learnerOpened':
        this.#learners.set(input.channel, { sid: input.from, awaited: undefined });
        return;
      case 'learnerClosed':
        this.#learners.delete(input.channel);
        return;
      case 'learnerMessage':
        if (input.message.type === 'ACK') this.#onAck(this.#learners.get(input.channel), input.message.zxid, nowMs);
        return;
      case 'leaderMessage':
        if (input.message.type === 'PROPOSAL') this.#proposalsReceived.inc(input.message.run.payloads.length);
        return;
      default:
    }
  }

  onEffect(effect: ReplicaEffect, nowMs: () => number): void {
    switch (effect.type) {
      case 'append':
        if (this.#isLeading) this.#onAppend({ zxid: lastOf(effect.run), atMs: nowMs() });
        return;
      case 'deliver':
        if (this.#isLeading) this.#onCommit(effect.run, nowMs());
        else this.#commitsReceived.inc(effect.run.payloads.length);
        return;
      case 'sendToLearner':
        this.#onSent(effect.message);
        return;
      case 'revalidate':
        if (this.#isLeading) this.#revalidations.inc();
        return;
      default:
    }
  }

  #onAppend(proposed: Proposed): void {
    if (this.#waiting.length < WAITING_MAX) this.#waiting.push(proposed);
    for (const learner of this.#learners.values()) learner.awaited ??= proposed;
  }

  #onAck(learner: Learner | undefined, zxid: Zxid, nowMs: () => number): void {
    if (learner?.awaited === undefined || zxid < learner.awaited.zxid) return;
    this.#acks.observe(nowMs() - learner.awaited.atMs, { key: learner.sid });
    learner.awaited = undefined;
  }

  #onCommit(run: Run, nowMs: number): void {
    this.#commits.inc(run.payloads.length);
    const through = lastOf(run);
    let committed = 0;
    for (const { zxid, atMs } of this.#waiting) {
      if (zxid > through) break;
      this.#quorums.observe(nowMs - atMs);
      committed++;
    }
    if (committed > 0) this.#waiting.splice(0, committed);
  }

  #onSent({ type }: Message): void {
    if (type === 'DIFF' || type === 'TRUNC') this.#diffs.inc();
    else if (type === 'SNAP') this.#snaps.inc();
  }
}

function lastOf({ zxid, payloads }: Run): Zxid {
  return (zxid + payloads.length - 1) as Zxid;
}
