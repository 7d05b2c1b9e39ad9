/** Whole servers for a scenario: the shipped ones, over the simulated network and its disks. */
import type { Connector } from '@quorate/client';
import type { Clock, Random, VirtualClock } from '@quorate/ports';
import type { ClientMessage, ServerMessage, Zxid } from '@quorate/protocol';
import { Server } from '@quorate/server';
import type { ByteTransport, Effect, Sid, Status, Transport } from '@quorate/zab';
import { portableServerState } from '../check/replica-digest-checker.js';
import { Sometimes } from '../check/sometimes.js';
import type { Verdict } from '../check/verdict.js';
import { ZabChecker } from '../check/zab-checker.js';
import { EnsembleRecorder } from '../simulation/ensemble-recorder.js';
import type { Trace } from '../trace/trace.js';
import { configOf, type Knobs } from '../world/knobs.js';
import { between, chance, millis, type RandomStreams } from '../world/random-streams.js';
import { SimByteTransport } from '../world/sim-byte-transport.js';
import { type Machine, type MachineContext, SimEnsemble } from '../world/sim-ensemble.js';
import type { SimNetwork } from '../world/sim-network.js';
import { hostOf } from '../world/sim-network.js';
import { SimProcess } from '../world/sim-process.js';
import type { StreamEnd } from '../world/stream.js';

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
  readonly transport: TransportFactory | undefined;
  readonly knobs: Knobs;
  readonly clock: VirtualClock;
  readonly streams: RandomStreams;
  readonly network: SimNetwork;
  readonly trace: Trace;
  readonly verdict: Verdict;
  /** Called before a server performs an effect. */
  readonly onEffect: (sid: Sid, effect: Effect) => void;
}

/** Returns an ensemble that the checkers of Zab watch. Its clients use the same network. */
export function simulateServers({
  trace,
  verdict,
  onEffect,
  transport,
  ...options
}: SimulatedServersOptions): SimEnsemble<SimulatedServer> {
  const { knobs, network } = options;
  const random = options.streams.stream('custom transport');
  const checker = new ZabChecker({
    config: configOf(knobs),
    verdict,
    clockOf: (sid) => ensemble.clock(sid).now(),
    portable: portableServerState,
    epochTxnsMax: knobs.limits.epochTxnsMax,
  });
  const ensemble: SimEnsemble<SimulatedServer> = new SimEnsemble({
    ...options,
    observer: new EnsembleRecorder({ trace, checker, verdict, onEffect, sometimes: new Sometimes(), channelsAreLegal: true }),
    createMachine: (context) => {
      if (transport === undefined) return new SimulatedServer(context, network);
      const { sid, process } = context;
      const bytes = new SimByteTransport({ sid, network, process, random });
      return new SimulatedServer({ ...context, transport: transport({ sid, bytes, clock: process, random }) }, network);
    },
  });
  return ensemble;
}

/** Returns a host's connector to the servers. The faults of its process are up to the caller. */
export function simulatedConnector(
  network: SimNetwork,
  host: string,
  { clock, sids }: { readonly clock: VirtualClock; readonly sids: readonly Sid[] },
): Connector {
  const process = new SimProcess(clock);
  return {
    servers: sids.length,
    connect: (index, handler) => {
      const end = network.dial<ClientMessage, ServerMessage>({
        from: host,
        process,
        to: hostOf(sids[index] as Sid),
        service: 'client',
        handler,
      });
      return { send: (message) => end.send(message), close: () => end.close() };
    },
  };
}

export class SimulatedServer implements Machine {
  readonly server: Server;
  readonly #network: SimNetwork;
  readonly #process: SimProcess;
  readonly #random: Random;
  readonly #ends = new Set<StreamEnd<ServerMessage, ClientMessage>>();

  constructor(
    { sid, config, process, transport, storage, random, knobs, onInput, onEffect, onFailure }: MachineContext,
    network: SimNetwork,
  ) {
    this.#network = network;
    this.#process = process;
    this.#random = random;
    this.server = new Server({
      ...{ sid, config, transport, storage, clock: process, onInput, onEffect, onFailure },
      tickTimeMs: knobs.tickTimeMs,
      initLimit: knobs.initLimit,
      syncLimit: knobs.syncLimit,
      ...(knobs.snapshotEvery !== undefined && { snapshotEvery: knobs.snapshotEvery }),
      limits: knobs.limits,
      maxSessionTimeoutMs: knobs.sessionTimeoutTicks * knobs.tickTimeMs,
      containerCheckIntervalMs: knobs.sweepEveryTicks * knobs.tickTimeMs,
    });
  }

  get status(): Status {
    return this.server.status;
  }

  get lastZxid(): Zxid {
    return this.server.lastZxid;
  }

  start(): void {
    this.#network.listen<ServerMessage, ClientMessage>(`${hostOf(this.server.sid)}/client`, this.#process, (_from, end) => {
      this.#ends.add(end);
      const port = this.server.accept({
        send: (message) => end.send(message),
        close: () => {
          this.#ends.delete(end);
          end.close();
        },
      });
      return {
        onMessage: (message) => port.receive(message),
        onClose: () => {
          this.#ends.delete(end);
          port.closed();
        },
      };
    });
    this.server.start();
  }

  /**
   * Stops the server. Its clients may not get everything that it has sent, and may hear of its end
   * late.
   */
  stop(): void {
    this.#network.unlisten(`${hostOf(this.server.sid)}/client`, this.#process);
    for (const end of this.#ends) {
      const unsent = chance(this.#random, 500) ? between(this.#random, 0, end.outgoing.length) : 0;
      end.vanish({ unsent, delayMs: chance(this.#random, 300) ? millis(this.#random, 0, 2000) : 0 });
    }
    this.server.stop();
  }

  handOver(to: Sid | undefined): void {
    this.server.handOver(to);
  }

  state(): Uint8Array {
    return this.server.tree.serialize();
  }
}
