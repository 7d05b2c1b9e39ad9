/**
 * Founds an ensemble (docs/decisions/histories.md#founding). While it is LOOKING, a server with
 * a new store asks each other voter in turn whether its store is new too. If all are, the server
 * gains its vote.
 *
 * The answers arrive on channels that this server opened after it started. So if it has lost an
 * earlier store, no answer can predate that loss.
 */

import type { Zxid } from '@quorate/protocol';
import type { Sid } from '../membership/config.js';
import type { Message } from '../messages.js';
import type { Mark } from '../storage.js';
import { backOffMs } from '../timing.js';
import type { FoundingState } from './founding-plan.js';
import { markOfAgreement, unanimity } from './founding-plan.js';
import { type Found, PeerPoll } from './peer-poll.js';

export class Founding extends PeerPoll<FoundingState> {
  /** The founding in progress; undefined if this server is not a founder or all have agreed. */
  protected get state(): FoundingState | undefined {
    const { founding } = this.peer.state;
    return founding?.greatest === undefined && !this.peer.membership.isDynamic ? founding : undefined;
  }

  get #others(): readonly Sid[] {
    return this.peer.config.voters.filter((sid) => sid !== this.peer.sid);
  }

  begin(): void {
    const state = this.state;
    if (state !== undefined && this.peer.config.voters.includes(this.peer.sid)) this.#beginRound(state);
  }

  end(): void {
    this.stop(this.peer.state.founding);
  }

  /** Starts a new round at once if a voter appears that this round has failed to reach. */
  onAppeared(sid: Sid): void {
    const state = this.state;
    const index = this.#others.indexOf(sid);
    if (state === undefined || index === -1 || index > state.asked || state.standings.has(sid)) return;
    this.close(state);
    this.begin();
  }

  protected afterBackOff(state: FoundingState): void {
    this.#beginRound(state);
  }

  protected onFound(state: FoundingState, message: Found): void {
    if (message.standing === undefined) return this.askNext(state, 'FOUND does not say whether the store is new');
    state.standings.set(this.#others[state.asked] as Sid, message.standing);
    this.askNext(state);
  }

  #beginRound(state: FoundingState): void {
    state.standings.clear();
    state.asked = 0;
    this.#ask(state);
  }

  #ask(state: FoundingState): void {
    const peer = this.peer;
    const to = this.#others[state.asked];
    if (to === undefined) return this.#endRound(state);
    const channel = this.open(state, to);
    const question: Message = { type: 'MEND', ensembleId: '', after: 0 as Zxid, before: 0 as Zxid, standing: peer.standing };
    peer.effects.push({ type: 'sendToLeader', channel, message: question });
    // The timeout includes connecting. It grows, so that slow servers can found an ensemble too.
    peer.setTimer('mend', Math.min(peer.timing.syncLimit, 1 + state.rounds) * peer.timing.tickTimeMs);
  }

  protected askNext(state: FoundingState, reason?: string): void {
    this.close(state, reason);
    state.asked++;
    this.#ask(state);
  }

  #endRound(state: FoundingState): void {
    const peer = this.peer;
    state.standings.set(peer.sid, peer.standing);
    const greatest = unanimity(peer.config, state.standings);
    if (greatest === undefined) {
      peer.setTimer('mend', backOffMs(peer.timing, ++state.rounds));
      return;
    }
    state.greatest = greatest;
    // The first promise follows this write on the log lane, so the write is durable by then.
    const mark = markOfAgreement(peer.state.mark as Mark, peer.config, { own: peer.standing, greatest });
    if (mark !== peer.state.mark) peer.saveMark(mark);
    // Without a txn, any founder may lead. Its epoch must exceed those of a former founding, which
    // this server may have promised and forgotten. Else an empty history would outvote new txns.
    if (greatest.lastZxid === 0 && greatest.currentEpoch > peer.state.acceptedEpoch) peer.saveAcceptedEpoch(greatest.currentEpoch);
    // Reset the back-off: this server had no vote in its earlier elections.
    peer.state.failedTries = 0;
    peer.becomeLooking();
  }
}
