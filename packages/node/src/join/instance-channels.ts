/**
 * Carries Zab between instances. It finds a sid's address in the directory, and keeps a channel
 * open only while both ends hold their sids. So a sid never stands for two stores at once.
 */
import { realClock, realRandom } from '@quorate/ports';
import type { Config, Sid, Transport } from '@quorate/server';
import { type ByteChannel, type ByteChannelHandler, type ByteTransport, framed } from '@quorate/zab';
import type { Logger } from '../monitoring/server-log.js';
import { PeerSocket } from '../peers/peer-socket.js';
import type { Greeting, Identity } from './identity.js';
import type { InstanceDirectory } from './instance-directory.js';
import type { Call, InstancePort } from './instance-port.js';
import { holdsSid, idOf } from './roster.js';

interface ChannelsOptions {
  readonly identity: Identity;
  readonly port: InstancePort;
  readonly directory: InstanceDirectory;
  /** Returns the newest committed configuration that this instance knows. */
  config(): Config;
  /** Receives each configuration that the server knows to be committed. */
  onConfig(config: Config): void;
}

export class InstanceChannels implements ByteTransport {
  readonly #options: ChannelsOptions;
  /** The open channels, each with the greeting of its other end once that has arrived. */
  readonly #channels = new Map<PeerSocket, Greeting | undefined>();
  #accept: ((channel: ByteChannel) => ByteChannelHandler) | undefined;

  constructor(options: ChannelsOptions) {
    this.#options = options;
  }

  /** Creates the server's transport over these channels. */
  transport(sid: Sid, log: Logger): Transport {
    const onViolation = (violation: object): void => log.warn({ sid, violation }, 'a peer was cut off');
    const setConfigs = ([committed]: readonly Config[]): void => this.#options.onConfig(committed as Config);
    return Object.assign(framed(this, { sid, clock: realClock, random: realRandom, onViolation }), { setConfigs });
  }

  start(accept: (channel: ByteChannel) => ByteChannelHandler): void {
    this.#accept = accept;
  }

  open(to: Sid, handler: ByteChannelHandler): ByteChannel {
    const { port, directory, config } = this.#options;
    const channel = this.#newChannel();
    channel.handle(handler);
    const address = directory.greetingOf(idOf(config(), to))?.address;
    const onCall = (call: Call): void => {
      directory.note(call.greeting);
      if (this.#isPeer(call.greeting) && call.greeting.admission?.sid === to) return this.#attach(channel, call);
      call.socket.destroy();
      channel.giveUp();
    };
    if (address === undefined) channel.destroy();
    else port.call(address, true).then(onCall, () => channel.giveUp());
    return channel;
  }

  /** Turns an incoming call into a channel. Returns false if it is refused. */
  accept(call: Call): boolean {
    if (this.#accept === undefined || !this.#isPeer(call.greeting)) return false;
    const channel = this.#newChannel();
    channel.handle(this.#accept(channel));
    this.#attach(channel, call);
    return true;
  }

  /** Closes the channels of the instances that the newest configuration has removed. */
  closeRevoked(): void {
    for (const [channel, greeting] of this.#channels) if (greeting !== undefined && !this.#isPeer(greeting)) channel.destroy();
  }

  stop(): void {
    this.#accept = undefined;
    for (const channel of this.#channels.keys()) {
      channel.close();
      channel.destroy();
    }
  }

  #isPeer(greeting: Greeting): boolean {
    const { identity, config } = this.#options;
    return greeting.ensemble === identity.ensemble && holdsSid(greeting, config()) && holdsSid(identity, config());
  }

  #newChannel(): PeerSocket {
    const channel = new PeerSocket(() => this.#channels.delete(channel));
    this.#channels.set(channel, undefined);
    return channel;
  }

  #attach(channel: PeerSocket, { socket, greeting }: Call): void {
    this.#channels.set(channel, greeting);
    channel.carry(socket);
  }
}
