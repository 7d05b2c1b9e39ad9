/** Whole servers for a scenario: the shipped ones, over the simulated network and its disks. */

import type { Connector } from '@quorate/client';
import type { Clock, Random } from '@quorate/ports';
import type { ClientMessage, ServerMessage } from '@quorate/protocol';
import type { ByteTransport, Effect, Sid, Transport } from '@quorate/zab';
import { portableServerState } from '../check/replica-digest-checker.js';
import { ZabChecker } from '../check/zab-checker.js';
import type { SimWorld } from '../sim-world.js';
import { configOf } from '../world/knobs.js';
import { SimByteTransport } from '../world/sim-byte-transport.js';
import { SimEnsemble } from '../world/sim-ensemble.js';
import { hostOf } from '../world/sim-network.js';
import { SimProcess } from '../world/sim-process.js';
import { ZnodeServer } from '../world/znode-server.js';
import { EnsembleRecorder } from './ensemble-recorder.js';

/** Creates the transport of a server. Called each time the server starts. */
export type TransportFactory = (context: TransportContext) => Transport;

/** The simulated ports on which a custom transport is built. */
export interface TransportContext {
  readonly sid: Sid;
  /** Byte streams to the other servers. Like TCP, they split and join writes at any position. */
  readonly bytes: ByteTransport;
  /** The clock of the server's process. Its timers wait during a pause and end with a crash. */
  readonly clock: Clock;
  readonly random: Random;
}

export interface SimulatedServersOptions {
  readonly transport?: TransportFactory | undefined;
  /** Called before a server performs an effect. */
  readonly onEffect?: (sid: Sid, effect: Effect) => void;
}

/** Returns an ensemble that the checkers of Zab watch. Its clients use the same network. */
export function simulateServers(world: SimWorld, { transport, onEffect = () => {} }: SimulatedServersOptions): SimEnsemble<ZnodeServer> {
  const { knobs, network, verdict } = world;
  const random = world.streams.stream('custom transport');
  const checker = new ZabChecker({
    config: configOf(knobs),
    verdict,
    clockOf: (sid) => world.ensemble.clock(sid).now(),
    portable: portableServerState,
    epochTxnsMax: knobs.limits.epochTxnsMax,
  });
  return new SimEnsemble(world, {
    observer: new EnsembleRecorder(world, checker, onEffect),
    createServer: (context) => {
      if (transport === undefined) return new ZnodeServer(context);
      const { sid, process } = context;
      const bytes = new SimByteTransport({ sid, network, process, random });
      return new ZnodeServer({ ...context, transport: transport({ sid, bytes, clock: process, random }) });
    },
  });
}

/** Returns a host's connector to the servers. The faults of its process are up to the caller. */
export function simulatedConnector({ network, clock, ensemble: { sids } }: SimWorld, from: string): Connector {
  const process = new SimProcess(clock);
  return {
    servers: sids.length,
    connect: (index, handler) =>
      network.dial<ClientMessage, ServerMessage>({ from, process, to: hostOf(sids[index] as Sid), service: 'client', handler }),
  };
}
