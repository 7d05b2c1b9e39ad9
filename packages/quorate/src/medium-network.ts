/**
 * The network of an ensemble that has the option `medium`. It takes the place of the one in memory.
 */
import { type Clock, platformWarning, type Random } from '@quorate/ports/internal';
import { borrowing } from '@quorate/protocol/internal';
import {
  type ClientLink,
  channelsOn,
  type EnsembleMedium,
  onceAMinute,
  peersOver,
  refuseChannel,
  type Sid,
  type Transport,
  warnOfMediumError,
} from '@quorate/server/internal';
import { type AcceptLink, ChannelLink } from './channel-link.js';

/** The default of `connectionsMax` at a client port. */
const CONNECTIONS_MAX = 10_000;

export interface MediumNetworkOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly accept: (link: ClientLink, sid: Sid) => ReturnType<AcceptLink>;
}

export class MediumNetwork {
  readonly #medium: EnsembleMedium;
  readonly #options: MediumNetworkOptions;
  readonly #onError: (error: Error) => void;
  /** Undefined unless the network is split. */
  #groups: readonly ReadonlySet<Sid>[] | undefined;
  /** True after a crash or a partition. Broken channels are then expected, and get no warning. */
  #hadFaults = false;

  constructor(medium: EnsembleMedium, options: MediumNetworkOptions) {
    this.#medium = medium;
    this.#options = options;
    this.#onError = onceAMinute(options.clock, (error) =>
      this.#hadFaults ? warnOfMediumError(error) : platformWarning(`Quorate: ${error.message}`),
    );
  }

  /** Returns a server's transport. While that runs, the server also takes clients on the medium. */
  transport(sid: Sid): Transport {
    const { clock, random, accept } = this.#options;
    const end = { sid, clock, random, onError: this.#onError };
    const isCut = (peer: Sid): boolean => this.#groups?.some((group) => group.has(sid) && group.has(peer)) === false;
    const peers = peersOver(channelsOn(this.#medium, 'peers', { ...end, isCut }), end);
    const clients = channelsOn(this.#medium, 'clients', end);
    const links = new Set<ChannelLink>();
    return borrowing<Transport>({
      payloadBytesMax: peers.payloadBytesMax,
      notify: (to, notification) => peers.notify(to, notification),
      open: (to, handler) => peers.open(to, handler),
      start: (handler) => {
        peers.start(handler);
        clients.start((channel) => {
          if (links.size >= CONNECTIONS_MAX) return refuseChannel(channel);
          const link: ChannelLink = new ChannelLink(channel, (it) => accept(it, sid), {
            clock,
            random,
            onClosed: () => links.delete(link),
          });
          links.add(link);
          return link.stream.channelHandler;
        });
      },
      stop: () => {
        this.#hadFaults = true;
        for (const link of links) link.close();
        clients.stop();
        peers.stop();
      },
    });
  }

  partition(groups: readonly (readonly Sid[])[]): void {
    const twice = groups.flat().find((sid, at, all) => all.indexOf(sid) < at);
    if (twice !== undefined) throw new TypeError(`server ${twice} is named twice: the groups of a partition do not overlap`);
    this.#groups = groups.map((group) => new Set(group));
    this.#hadFaults = true;
  }

  heal(): void {
    this.#groups = undefined;
  }
}
