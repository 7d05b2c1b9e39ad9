/** The servers of a simulation as replicas of a machine on Zab alone. */

import { MachineMember } from '@quorate/machine';
import type { Zxid } from '@quorate/protocol';
import { type Effect, lastZxidOf, type Status } from '@quorate/zab/internal';
import type { SimWorld } from '../sim-world.js';
import type { Trace } from '../trace/trace.js';
import { DiskError } from '../world/server-disk.js';
import { type EnsembleObserver, type ServerContext, SimEnsemble, type SimServer } from '../world/sim-ensemble.js';
import type { AnyReplica } from './machine-checker.js';
import type { MachineLoad } from './machine-load.js';

/** Returns an ensemble whose members found the machine on empty disks. */
export function simulateMembers(world: SimWorld, load: () => MachineLoad): SimEnsemble<SimServer> {
  return new SimEnsemble(world, {
    observer: tracing(world.trace),
    createServer: (context) => new SimulatedMember(context, world, load()),
  });
}

class SimulatedMember implements SimServer {
  status: Status = { state: 'LOOKING', leader: undefined, epoch: 0, serving: false, votes: false };
  lastZxid = 0 as Zxid;
  readonly #context: ServerContext;
  readonly #world: SimWorld;
  readonly #load: MachineLoad;
  #member: MachineMember | undefined;

  constructor(context: ServerContext, world: SimWorld, load: MachineLoad) {
    this.#context = context;
    this.#world = world;
    this.#load = load;
  }

  start(): void {
    const { sid, config, process, transport, storage, random, knobs, onInput, onFailure } = this.#context;
    const { tickTimeMs, initLimit, syncLimit, snapshotEvery, limits } = knobs;
    const { ensemble, trace } = this.#world;
    const { machine, options, onStarted, onStopped } = this.#load.prepare(sid, (ms) => process.spend(ms));
    const note = (text: string): void => void trace.recorder?.add({ lane: `S${sid}`, topic: 'note', text });
    const ports = { transport, storage, random, clock: process };
    const settings = { tickTimeMs, initLimit, syncLimit, snapshotEvery, ...options };
    const member = new MachineMember(machine, {
      sid,
      voters: config.voters,
      ...ports,
      ...settings,
      logger: { warn: (_fields, message) => note(`warns: ${message}`) },
      zab: { limits, onInput, onEffect: (effect) => this.#onEffect(effect) },
    });
    this.#member = member;
    onStarted({
      replica: member as AnyReplica,
      enter: (task) => process.enter(task),
      clock: process,
      isRunning: () => !process.isPaused && !process.hasEnded,
      hasEnded: () => process.hasEnded,
      restart: () => {
        ensemble.crash(sid);
        ensemble.start(sid);
      },
      note,
    });
    void member.ended.then((error) => {
      if (error === undefined || process.hasEnded) return;
      onFailure(error);
      // A server that its disk has stopped restarts when that fault ends, or now if it has.
      if (error.cause instanceof DiskError) return void (ensemble.disk(sid).isFull || ensemble.start(sid));
      onStopped(error);
      if (error.code === 'WRONG_VERSION') ensemble.start(sid);
    });
  }

  stop(): void {
    this.#member?.stop();
  }

  handOver(to: number | undefined): void {
    this.#member?.handOver(to);
  }

  #onEffect(effect: Effect): void {
    if (effect.type === 'status') this.status = effect.status;
    else if (effect.type === 'deliver') this.lastZxid = lastZxidOf(effect.run);
    else if (effect.type === 'restore') this.lastZxid = effect.snapshot.zxid;
    this.#context.onEffect(effect);
  }
}

/** Returns an observer that only records. The checkers of Zab cannot read a machine's txns. */
function tracing(trace: Trace): EnsembleObserver {
  return {
    onInput: (sid, input) => trace.onInput(sid, input),
    onEffect: (sid, effect) => trace.onEffect(sid, effect),
    onFailure: (sid, error) => trace.note(sid, sid, () => `stops: ${error.message}`),
    onDown: (sid) => trace.recorder?.onDown(sid),
    onFlushed: (sid, order) => trace.recorder?.onFlushed(sid, order),
    onRecovered: (sid, image) => trace.recorder?.onRecovered(sid, image),
  };
}
