/** Whole servers for a scenario: the shipped ones, over the simulated network and its disks. */
import type { Connector } from '@quorate/client';
import type { Random, VirtualClock } from '@quorate/ports';
import type { ClientMessage, ServerMessage, Zxid } from '@quorate/protocol';
import { Server } from '@quorate/server';
import type { Effect, Sid, Status } from '@quorate/zab';
import type { Verdict } from '../check/verdict.js';
import type { Knobs } from '../simulation/knobs.js';
import { type EnsembleObserver, type Machine, type MachineContext, SimEnsemble } from '../simulation/sim-ensemble.js';
import type { Trace } from '../trace/trace.js';
import { between, chance, millis, type RandomStreams } from '../world/random-streams.js';
import type { SimNetwork } from '../world/sim-network.js';
import { SimProcess } from '../world/sim-process.js';
import { hostOf } from '../world/sim-transport.js';
import type { StreamEnd } from '../world/stream.js';

export interface SimulatedServersOptions {
  readonly knobs: Knobs;
  readonly clock: VirtualClock;
  readonly streams: RandomStreams;
  readonly network: SimNetwork;
  readonly trace: Trace;
  readonly verdict: Verdict;
  /** Called before a server performs an effect. */
  readonly onEffect: (sid: Sid, effect: Effect) => void;
}

/** Returns an ensemble. Its clients use the same network. */
export function simulateServers({ trace, verdict, onEffect, ...options }: SimulatedServersOptions): SimEnsemble<SimulatedServer> {
  const nothing = (): void => {};
  const observer: EnsembleObserver = {
    onInput: (sid, input) => trace.onInput(sid, input),
    onEffect: (sid, effect) => {
      trace.onEffect(sid, effect);
      onEffect(sid, effect);
    },
    onDown: (sid) => trace.recorder?.onDown(sid),
    onFailure: (sid, error) => verdict.fail('UnexpectedException', `server ${sid} stopped by itself: ${error.stack ?? error.message}`),
    onSpoilt: nothing,
    onViolation: nothing,
    onFlushed: (sid, order) => trace.recorder?.onFlushed(sid, order),
    onSnapshotSaved: nothing,
    onStoreLost: nothing,
    onRecovered: (sid, image) => trace.recorder?.onRecovered(sid, image),
    onPowerLost: nothing,
  };
  return new SimEnsemble({ ...options, observer, createMachine: (context) => new SimulatedServer(context, options.network) });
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
