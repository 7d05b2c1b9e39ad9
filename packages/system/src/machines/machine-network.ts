/** The two networks of `startMachine`: its own port, or the user's medium. */
import { endsWithin } from '@quorate/client/internal';
import type { MemberHost } from '@quorate/machine/internal';
import { realClock as clock, realRandom as random } from '@quorate/ports';
import { type ByteTransport, channelsOn, type Sid } from '@quorate/zab/internal';
import type { Logger } from '../logging/logger.js';
import { mediumErrorLog } from '../logging/medium-errors.js';
import { withoutRepeats } from '../logging/without-repeats.js';
import { parseEndpoint } from '../net/peers/peer-address.js';
import { MachinePeers } from './machine-peers.js';
import { checkedPeers, checkedSids, type MediumMachineOptions, type StartMachineOptions } from './start-machine-options.js';

/** The longest wait of a replica that closes for the last calls of its medium. */
const LAST_CALLS_MS_MAX = 1_000;

export interface MachineNetwork {
  /** The voters of the first start. */
  readonly voters: readonly Sid[];
  readonly channels: ByteTransport;
  readonly host: Pick<MemberHost, 'addressOf' | 'whyUnreached'>;
  /** @throws ListenError if the port cannot be bound. */
  open?(): Promise<void>;
  /** It may be called again. */
  close(): Promise<unknown>;
}

/** @throws TypeError if `peers` is invalid, or is not protected. */
export function portNetwork(options: StartMachineOptions, log: Logger): MachineNetwork {
  const addresses = checkedPeers(options);
  const peers = new MachinePeers(options, addresses, withoutRepeats(log));
  return {
    voters: [...addresses.keys()],
    channels: peers,
    host: {
      addressOf(voter) {
        const endpoint = parseEndpoint(peers.addresses.addressOf(voter) ?? '');
        return endpoint && { host: endpoint.host, quorumPort: endpoint.port, electionPort: endpoint.port };
      },
      whyUnreached: (voter) => peers.whyUnreached(voter),
    },
    open: () => peers.listen(),
    close: () => peers.close(),
  };
}

/**
 * The addresses have the machine's name, so servers and other machines can share the medium. A
 * replica listens only once it has its directory, so a second process cannot take its address.
 *
 * @throws TypeError if `peers` or the medium is invalid, or another option excludes the medium.
 */
export function mediumNetwork(options: MediumMachineOptions, name: string, log: Logger): MachineNetwork {
  const voters = checkedSids(options);
  const { sid, medium } = options;
  const channels = channelsOn(medium, `machines.${name}`, { sid, clock, random, onError: mediumErrorLog(sid, () => log) });
  let closed: Promise<unknown> | undefined;
  return {
    voters,
    channels,
    host: {},
    close() {
      channels.stop();
      closed ??= endsWithin(clock, LAST_CALLS_MS_MAX, new Promise<void>((resolve) => channels.whenEnded(resolve)));
      return closed;
    },
  };
}
