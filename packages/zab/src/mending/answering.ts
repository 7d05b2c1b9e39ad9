/**
 * Answers MEND, the request of a server for the txns that its store lacks.
 *
 * Every server answers, in any role. It reads from memory and from its storage. If its own store is
 * damaged, it also sends the readable txns after the damage. An answer promises nothing: the
 * receiver verifies it.
 */
import type { Zxid } from '@quorate/protocol';
import { foreignReason, isForeign } from '../founding/ensemble-id.js';
import type { ChannelId, Input } from '../io.js';
import { lastZxidOf, type Run } from '../log.js';
import type { Message } from '../messages.js';
import type { Question } from '../peer-state.js';
import type { RoleHost } from '../role.js';
import { endOf } from './gaps.js';

/** The maximum payload size of an answer. A single larger txn is still sent. */
export const ANSWER_BYTES_MAX = 64 * 1024;

export class Answering {
  readonly #peer: RoleHost;

  constructor(peer: RoleHost) {
    this.#peer = peer;
  }

  onQuestion(channel: ChannelId, { ensembleId, after, before, standing }: Message & { readonly type: 'MEND' }): void {
    const { state, effects } = this.#peer;
    if (standing !== undefined) {
      const answer: Message = { type: 'FOUND', runs: [], more: false, end: -1 as Zxid, standing: this.#peer.standing };
      effects.push({ type: 'sendToLearner', channel, message: answer });
    } else if (isForeign(state.ensembleId, ensembleId)) {
      effects.push({ type: 'closeToLearner', channel, reason: foreignReason({ type: 'MEND', ensembleId }, state.ensembleId) });
    } else if (after < state.log.base) {
      state.questions.set(channel, { after, before });
      effects.push({ type: 'readLog', channel, after });
    } else {
      this.#answer(channel, { after, before }, [], this.#lastZxidKnown);
    }
  }

  /** Answers the question that waited for this read. Returns false if the channel has none. */
  onLogRead({ channel, runs, isUnreadable }: Input & { readonly type: 'logRead' }): boolean {
    const question = this.#peer.state.questions.get(channel);
    if (question === undefined) return false;
    this.#peer.state.questions.delete(channel);
    // With an end, the answer would prove that this server lacks what it only cannot read.
    this.#answer(channel, question, runs ?? [], isUnreadable === true ? (-1 as Zxid) : this.#lastZxidKnown);
    return true;
  }

  onClosed(channel: ChannelId): void {
    this.#peer.state.questions.delete(channel);
  }

  /** @param stored the runs read from storage. They may overlap the log in memory. */
  #answer(channel: ChannelId, { after, before }: Question, stored: readonly Run[], end: Zxid): void {
    const { log, mending } = this.#peer.state;
    const answer = new Answer(after, before);
    for (const run of stored) answer.add(run);
    const last = stored[stored.length - 1];
    // The storage returns one part at a time, so it may have more.
    const isPart = last !== undefined && lastZxidOf(last) < log.base;
    if (!isPart) {
      for (const run of log.runs(log.contains(after) ? after : log.base, log.lastZxid)) answer.add(run);
      if (mending !== undefined) for (const run of mending.salvage.runs) answer.add(run);
    }
    const { runs, isFull } = answer;
    this.#peer.effects.push({
      type: 'sendToLearner',
      channel,
      message: { type: 'FOUND', runs, more: isPart || isFull, end },
    });
  }

  /**
   * The last zxid that this store has or once had, readable or not. It is −1 if that is unknown, or
   * if the store may have lost txns (rule 31). A follower does not know it either: a txn that the
   * asking server has acknowledged may still be on its way here.
   */
  get #lastZxidKnown(): Zxid {
    const { log, mending, damaged, durable } = this.#peer.state;
    if (this.#peer.role.name === 'FOLLOWING') return -1 as Zxid;
    if (!durable.marked || (damaged && mending === undefined)) return -1 as Zxid;
    return mending === undefined ? log.lastZxid : endOf(mending.salvage, log.lastZxid);
  }
}

/** Collects the requested txns in order, up to the size limit. */
class Answer {
  #after: Zxid;
  readonly #before: Zxid;
  readonly runs: Run[] = [];
  #bytes = 0;
  isFull = false;

  constructor(after: Zxid, before: Zxid) {
    this.#after = after;
    this.#before = before;
  }

  add({ zxid, payloads }: Run): void {
    const from = Math.max(0, this.#after + 1 - zxid);
    const end = Math.min(payloads.length, this.#before - zxid);
    let to = from;
    while (to < end && !this.isFull) {
      const { length } = payloads[to] as Uint8Array;
      if (this.#bytes > 0 && this.#bytes + length > ANSWER_BYTES_MAX) this.isFull = true;
      else to++;
      this.#bytes += length;
    }
    if (to <= from) return;
    const run = { zxid: (zxid + from) as Zxid, payloads: payloads.slice(from, to) };
    this.runs.push(run);
    this.#after = lastZxidOf(run);
  }
}
