/** Servers 1 to 3 on ports of the loopback. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type PeerAddress, type PeerTls, peerTransport, tcpProxy } from '@quorate/node';
import { realClock, realRandom } from '@quorate/ports';
import type { Config, Transport } from '@quorate/server';
import type { TransportSuiteWorld } from '@quorate/testkit';
import type { Sid, WireViolation } from '@quorate/zab';
import { freePorts } from './free-ports.ts';

export const VOTERS: readonly Sid[] = [1, 2, 3];
export const CONFIG: Config = { version: 0, voters: VOTERS };

export async function addresses(host = '127.0.0.1'): Promise<Map<Sid, PeerAddress>> {
  const ports = await freePorts(2 * VOTERS.length);
  return new Map(VOTERS.map((sid, i) => [sid, { host, quorumPort: ports[2 * i] as number, electionPort: ports[2 * i + 1] as number }]));
}

/** Returns an address with the ports of its proxy, if there are any. */
export function through([quorumPort, electionPort]: readonly number[], address: PeerAddress): PeerAddress {
  return { ...address, quorumPort: quorumPort ?? address.quorumPort, electionPort: electionPort ?? address.electionPort };
}

/** Creates a world over TCP or TLS whose medium can break. */
export async function proxiedPeers(tls?: ReadonlyMap<Sid, PeerTls>): Promise<TransportSuiteWorld> {
  const all = [...(await addresses())];
  const proxy = await tcpProxy(all.flatMap(([, { quorumPort, electionPort }]) => [quorumPort, electionPort]));
  const seenBy = (sid: Sid) => new Map(all.map(([peer, at], i) => [peer, peer === sid ? at : through(proxy.ports.slice(2 * i), at)]));
  const given = { config: CONFIG, clock: realClock, random: realRandom };
  return { ...proxy, transport: (sid) => peerTransport({ sid, servers: seenBy(sid), tls: tls?.get(sid), ...given }) };
}

/** Waits for a condition. The test runner's timeout is the only limit. */
export async function until(holds: () => boolean): Promise<void> {
  // A timer leaves the processor to other tests, which spinning on `setImmediate` would not.
  while (!holds()) await new Promise((resolve) => setTimeout(resolve, 1));
}

/** Waits for bytes in flight, which cross the loopback within a few turns. */
export async function settle(): Promise<void> {
  for (let i = 0; i < 200; i++) await nextTurn();
}

export class PeerWorld implements TransportSuiteWorld {
  readonly servers: ReadonlyMap<Sid, PeerAddress>;
  readonly violations: WireViolation[];
  readonly #make: (sid: Sid) => Promise<Transport>;
  readonly #made: Transport[] = [];

  private constructor(make: (sid: Sid) => Promise<Transport>, servers: ReadonlyMap<Sid, PeerAddress>, violations: WireViolation[]) {
    this.#make = make;
    this.servers = servers;
    this.violations = violations;
  }

  /** Creates a world over TCP, or over TLS if certificates are given. */
  static async make(tls?: ReadonlyMap<Sid, PeerTls>): Promise<PeerWorld> {
    const servers = await addresses();
    const violations: WireViolation[] = [];
    const onViolation = (violation: WireViolation): void => void violations.push(violation);
    const given = { config: CONFIG, servers, clock: realClock, random: realRandom, onViolation };
    return new PeerWorld((sid) => peerTransport({ sid, tls: tls?.get(sid), ...given }), servers, violations);
  }

  /** Creates a world over a custom transport. */
  static over(make: (sid: Sid) => Promise<Transport>): PeerWorld {
    return new PeerWorld(make, new Map(), []);
  }

  async transport(sid: Sid): Promise<Transport> {
    const transport = await this.#make(sid);
    this.#made.push(transport);
    return transport;
  }

  readonly until = until;
  readonly settle = settle;

  close(): void {
    for (const transport of this.#made) transport.stop();
  }
}
