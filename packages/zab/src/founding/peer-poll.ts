/**
 * Sends MEND to the other servers in turn, while this one is LOOKING. Founding and mending both do.
 * At most one channel is open. The timer `mend` is its timeout, or else the back-off after a round.
 */
import type { ChannelId, TimerName } from '../io.js';
import type { Sid } from '../membership/config.js';
import type { Message } from '../messages.js';
import type { RoleHost } from '../role.js';

export type Found = Message & { readonly type: 'FOUND' };

export abstract class PeerPoll<State extends { channel: ChannelId | undefined }> {
  protected readonly peer: RoleHost;

  constructor(peer: RoleHost) {
    this.peer = peer;
  }

  /** The poll in progress; undefined if there is nothing to ask. */
  protected abstract get state(): State | undefined;
  protected abstract afterBackOff(state: State): void;
  protected abstract askNext(state: State, reason?: string): void;
  protected abstract onFound(state: State, message: Found): void;

  onTimer(name: TimerName): void {
    const { state } = this;
    if (name !== 'mend' || state === undefined) return;
    if (state.channel === undefined) this.afterBackOff(state);
    else this.askNext(state);
  }

  onClosed(channel: ChannelId): void {
    const { state } = this;
    if (state?.channel === channel) this.askNext(state);
  }

  onMessage(channel: ChannelId, message: Message): void {
    const { state } = this;
    if (state?.channel !== channel) return;
    if (message.type === 'FOUND') this.onFound(state, message);
    else this.askNext(state, `${message.type} is not an answer to MEND`);
  }

  protected open(state: State, to: Sid): ChannelId {
    state.channel = ++this.peer.state.channelsOpened;
    this.peer.effects.push({ type: 'openToLeader', to, channel: state.channel });
    return state.channel;
  }

  protected close(state: State, reason?: string): void {
    if (state.channel === undefined) return;
    this.peer.effects.push({ type: 'closeToLeader', channel: state.channel, reason });
    state.channel = undefined;
  }

  protected stop(state: State | undefined): void {
    if (state === undefined) return;
    this.peer.cancelTimer('mend');
    this.close(state);
  }
}
