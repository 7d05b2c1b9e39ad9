/**
 * Carries Zab between instances. It finds a sid's address in the directory, and keeps a channel
 * open only while both ends hold their sids. So a sid never stands for two stores at once.
 */
import type { Clock } from '@quorate/ports';
import type { Config, Sid } from '@quorate/server';
import type { ByteChannel, ByteChannelHandler, ByteTransport } from '@quorate/zab';
import type { InstanceCall } from './call.js';
import type { Directory } from './directory.js';
import type { Greeting } from './greeting.js';
import type { Identity } from './identity.js';
import { holdsSid, idOf } from './roster.js';

interface ChannelsOptions {
  readonly clock: Clock;
  readonly identity: Identity;
  readonly directory: Pick<Directory, 'addressOf' | 'call'>;
  /** Returns the newest committed configuration that this instance knows. */
  config(): Config;
}

export class Channels implements ByteTransport {
  readonly #options: ChannelsOptions;
  /** The channels, each with the greeting of its other end once that has arrived. */
  readonly #calls = new Map<InstanceCall, Greeting | undefined>();
  #accept: ((channel: ByteChannel) => ByteChannelHandler) | undefined;

  constructor(options: ChannelsOptions) {
    this.#options = options;
  }

  start(accept: (channel: ByteChannel) => ByteChannelHandler): void {
    this.#accept = accept;
  }

  open(to: Sid, handler: ByteChannelHandler): ByteChannel {
    const { directory, config } = this.#options;
    const address = directory.addressOf(idOf(config(), to));
    if (address === undefined) return this.#unreachable(handler);
    const call: InstanceCall = directory.call(address, true, (greeting) => {
      if (!this.#calls.has(call)) return;
      if (greeting?.admission?.sid === to && this.#isPeer(greeting)) return this.#carry(call, greeting, handler);
      call.close();
      handler.onClose();
    });
    this.#add(call);
    return call;
  }

  /** Turns an incoming call into a channel. Returns false if it is refused. */
  accept(call: InstanceCall, greeting: Greeting): boolean {
    if (this.#accept === undefined || !this.#isPeer(greeting)) return false;
    this.#add(call);
    this.#carry(call, greeting, this.#accept(call));
    return true;
  }

  /** Closes the channels of the instances that the newest configuration has removed. */
  closeRevoked(): void {
    for (const [call, greeting] of this.#calls)
      if (greeting !== undefined && !this.#isPeer(greeting)) this.#options.clock.defer(() => call.fail('its sid is revoked'));
  }

  stop(): void {
    this.#accept = undefined;
    for (const call of this.#calls.keys()) call.close();
    this.#calls.clear();
  }

  #add(call: InstanceCall): void {
    for (const other of this.#calls.keys()) if (other.isClosed) this.#calls.delete(other);
    this.#calls.set(call, undefined);
  }

  #carry(call: InstanceCall, greeting: Greeting, handler: ByteChannelHandler): void {
    this.#calls.set(call, greeting);
    call.carry(handler);
  }

  #isPeer(greeting: Greeting): boolean {
    const { identity, config } = this.#options;
    return greeting.ensemble === identity.ensemble && holdsSid(greeting, config()) && holdsSid(identity, config());
  }

  #unreachable(handler: ByteChannelHandler): ByteChannel {
    const timer = this.#options.clock.setTimer(0, () => this.#accept !== undefined && handler.onClose());
    return { send() {}, awaitRoom() {}, close: () => timer.cancel() };
  }
}
