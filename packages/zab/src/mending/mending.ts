/**
 * Mends a damaged store while its server is LOOKING (docs/decisions/mending.md). The server asks
 * each peer in turn for the missing txns. It regains its vote once all of them are durable. If it
 * finds a leader first, the leader repairs the store instead.
 *
 * No answer is trusted: the txns must match the checksums that the store has kept. If the end of
 * the log is lost too, the server must also rule out that it helped to commit a later txn. It can
 * do so once every quorum includes a peer that reports no later txn.
 */
import { membersOf, type Zxid } from '@quorate/protocol/internal';
import { type Found, PeerPoll } from '../founding/peer-poll.js';
import type { ChannelId } from '../io.js';
import type { Run } from '../log.js';
import { hasQuorum, type Sid } from '../membership/config.js';
import { afterAppend } from '../membership/config-history.js';
import type { MendingState } from '../peer-state.js';
import { backOffMs } from '../timing.js';
import { endOf, isProven, mended } from './gaps.js';

export class Mending extends PeerPoll<MendingState> {
  /** Undefined if there is nothing to mend, or nothing left to ask for. */
  protected get state(): MendingState | undefined {
    const { mending } = this.peer.state;
    return mending?.ordered === false ? mending : undefined;
  }

  get #others(): readonly Sid[] {
    return [...new Set(this.peer.membership.own.flatMap(membersOf))].filter((sid) => sid !== this.peer.sid);
  }

  begin(): void {
    const state = this.state;
    if (state === undefined) return;
    this.#mendIfComplete(state);
    if (!state.ordered) this.#ask(state);
  }

  end(): void {
    this.stop(this.peer.state.mending);
  }

  onProgress(channel: ChannelId): void {
    if (this.state?.channel === channel) this.#awaitAnswer();
  }

  protected afterBackOff(state: MendingState): void {
    this.#ask(state);
  }

  protected onFound(state: MendingState, message: Found): void {
    if (!this.#recordAnswer(state, message)) return this.askNext(state, 'FOUND contains txns that were not requested');
    this.#mendIfComplete(state);
    if (state.ordered) return;
    if (state.gap < state.salvage.gaps.length) this.#sendQuestion(state);
    else this.askNext(state);
  }

  /** Records an answer. Returns false if it contains txns that were not requested. */
  #recordAnswer(state: MendingState, { runs, more, end }: Found): boolean {
    const { gaps } = state.salvage;
    const gap = gaps[state.gap];
    // Txns that the other server got after its first answer were committed without this server.
    const before = state.ends.get(this.#askedServer(state)) ?? end;
    if (end >= 0) state.ends.set(this.#askedServer(state), end < before ? end : before);
    for (const { zxid, payloads } of runs) {
      if (gap === undefined || zxid <= state.after || zxid + payloads.length > gap.before) return false;
      for (let i = 0; i < payloads.length; i++) state.found[state.gap]?.set((zxid + i) as Zxid, payloads[i] as Uint8Array);
      state.after = (zxid + payloads.length - 1) as Zxid;
    }
    if (more && runs.length > 0) return true;
    if (gap !== undefined) state.closed[state.gap] = isProven(gap, state.found[state.gap] as ReadonlyMap<Zxid, Uint8Array>);
    this.#selectOpenGap(state, state.gap + 1);
    return true;
  }

  #mendIfComplete(state: MendingState): void {
    if (state.closed.includes(false)) return;
    const runs = mended(state, this.peer.state.log.lastZxid);
    // The store contradicts itself, so it stays as it is.
    if (runs === undefined) return;
    if (!this.#endIsKnown(state, runs)) return;
    state.ordered = true;
    this.end();
    this.peer.mend(runs);
  }

  /** Returns true if this server cannot have helped to commit a txn beyond its known history. */
  #endIsKnown({ salvage, ends }: MendingState, runs: readonly Run[]): boolean {
    const { membership, configReader, sid, state } = this.peer;
    // The first lost txn needed a quorum of the last configuration before it, committed or not.
    const { committed, pending } = runs.reduce((history, run) => afterAppend(history, configReader, run), membership.history);
    const config = pending ?? committed ?? membership.initial;
    const own = endOf(salvage, state.log.lastZxid);
    const mayHaveMore = (other: Sid): boolean => other === sid || (ends.get(other) ?? Number.POSITIVE_INFINITY) > own;
    return salvage.endIsKnown || !hasQuorum(config, mayHaveMore);
  }

  // Whom to ask, and when

  #askedServer({ asked }: MendingState): Sid {
    const others = this.#others;
    return others[asked % others.length] as Sid;
  }

  /** Opens a channel to the server whose turn it is, and sends the first request. */
  #ask(state: MendingState): void {
    if (this.#others.length === 0) return;
    this.open(state, this.#askedServer(state));
    this.#selectOpenGap(state, 0);
    this.#sendQuestion(state);
  }

  #selectOpenGap(state: MendingState, from: number): void {
    state.gap = from;
    while (state.closed[state.gap] === true) state.gap++;
    state.after = state.salvage.gaps[state.gap]?.after ?? endOf(state.salvage, this.peer.state.log.lastZxid);
  }

  /** Requests the rest of a gap. If all gaps are closed, it requests only the peer's last zxid. */
  #sendQuestion({ salvage, after, gap, channel }: MendingState): void {
    const { ensembleId } = this.peer.state;
    if (channel === undefined) return;
    const before = salvage.gaps[gap]?.before ?? ((after + 1) as Zxid);
    this.peer.effects.push({ type: 'sendToLeader', channel, message: { type: 'MEND', ensembleId, after, before } });
    this.#awaitAnswer();
  }

  #awaitAnswer(): void {
    this.peer.setTimer('mend', this.peer.timing.tickTimeMs);
  }

  /** Moves on to the next server. Backs off after each full round. */
  protected askNext(state: MendingState, reason?: string): void {
    const { length } = this.#others;
    this.close(state, reason);
    state.asked++;
    const round = Math.floor(state.asked / length);
    // One server may still hold txns that the others have truncated, and they would spoil the
    // checksum. So every second round verifies each server's answer by itself.
    if (round % 2 === 1 || state.asked % length === 0) for (const [i, found] of state.found.entries()) if (!state.closed[i]) found.clear();
    if (state.asked % length === 0) this.peer.setTimer('mend', backOffMs(this.peer.timing, round));
    else this.#ask(state);
  }
}
