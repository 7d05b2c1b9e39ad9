/**
 * Three servers over TCP and TLS elect a leader, write, and survive failures of the leader and the
 * network.
 */
import { realClock, realRandom } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import { afterEach, describe, test } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { addresses, CONFIG, through, until, VOTERS } from '../../../checks/harness/peer-world.ts';
import { live, ServerTrio } from '../../../checks/harness/server-trio.ts';
import { type PeerAddress, type PeerTls, peerTransport, type TcpProxy, tcpProxy } from '../src/index.js';

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

interface Started {
  readonly ensemble: ServerTrio;
  /** The relays through which the other servers reach each server. */
  readonly relays: ReadonlyMap<Sid, TcpProxy>;
}

async function start(options: { readonly tls?: ReadonlyMap<Sid, PeerTls>; readonly relayed?: boolean } = {}): Promise<Started> {
  const at = await addresses();
  const relays = new Map<Sid, TcpProxy>();
  if (options.relayed === true)
    for (const [sid, { quorumPort, electionPort }] of at) relays.set(sid, await tcpProxy([quorumPort, electionPort]));
  for (const relay of relays.values()) closers.push(relay.close);
  const seen = (peer: Sid, address: PeerAddress): PeerAddress => through(relays.get(peer)?.ports ?? [], address);
  const ensemble = await ServerTrio.start((sid) => {
    const servers = new Map([...at].map(([peer, address]) => [peer, peer === sid ? address : seen(peer, address)]));
    return peerTransport({ sid, config: CONFIG, servers, tls: options.tls?.get(sid), clock: realClock, random: realRandom });
  });
  closers.push(() => ensemble.close());
  return { ensemble, relays };
}

describe('three servers elect, write, lose their leader and go on', () => {
  test('over TCP', async () => live((await start()).ensemble));

  test('over TLS', async () => {
    const authority = await Authority.found('the ensemble');
    const tls = new Map<Sid, PeerTls>();
    for (const sid of VOTERS) tls.set(sid, await authority.issue('127.0.0.1'));
    await live((await start({ tls })).ensemble);
  });
});

describe('the ensemble recovers if the network', () => {
  const faults = {
    'cuts the leader’s ports': 'cut',
    'lets nothing through to the leader any more': 'loseRequests',
    'lets nothing through from the leader any more': 'loseReplies',
  };
  for (const [name, how] of Object.entries(faults)) {
    test(name, async () => {
      const { ensemble, relays } = await start({ relayed: true });
      await ensemble.serves();
      const client = await ensemble.client();
      await client.create('/a', 'one');
      const leader = ensemble.leader as Sid;
      const epoch = ensemble.servers.get(leader)?.status.epoch as number;
      relays.get(leader)?.breakMedium(how);
      // The followers drop the leader. They elect another, or it returns with a new epoch.
      await until(() => [...ensemble.servers.values()].some(({ status }) => status.serving && status.epoch > epoch));
      relays.get(leader)?.mendMedium();
      await ensemble.serves();
      await client.sync();
      await client.create('/b', 'two');
      await ensemble.expectAgreement();
    });
  }
});
