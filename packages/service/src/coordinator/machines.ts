/** The replicas of a coordinator. They go on from one of its sessions to the next. */
import { throwIfAborted, unlessAborted, withSignals } from '@quorate/client/internal';
import {
  MACHINE_OPTIONS,
  type Machine,
  type MachineOptions,
  type MachineReplica,
  type OpenMachineOptions,
  openZnodeReplica,
} from '@quorate/machine/internal';
import { checkOption, checkOptions } from '@quorate/protocol/internal';
import { RecipeError } from '@quorate/recipes/internal';
import type { AbortOptions } from './arguments.js';
import type { Context } from './context.js';
import type { NamedReplica } from './lag.js';
import { namedPath, quoted } from './names.js';

/** The number of replicas that one coordinator runs. */
const REPLICAS_MAX = 1_000;

const OPTIONS = [...MACHINE_OPTIONS, 'restore', 'signal'];

export interface ReplicaOptions extends MachineOptions, AbortOptions, Pick<OpenMachineOptions, 'restore'> {}

export class Machines {
  readonly running = new Set<NamedReplica>();
  readonly #context: Context;
  /** The replicas that are open or opening, by their definition. */
  readonly #replicas = new Map<Machine, Promise<MachineReplica>>();
  /** The reasons why replicas have stopped, by name, until their machine is opened again. */
  readonly #failures = new Map<string, string>();
  readonly #closing = new AbortController();

  constructor(context: Context) {
    this.#context = context;
  }

  /** The reason why a replica has stopped; undefined if none has. */
  get problem(): string | undefined {
    return this.#failures.values().next().value;
  }

  /** True while any replica is open or opening. */
  get isOpen(): boolean {
    return this.#replicas.size > 0;
  }

  async open<State, C>(machine: Machine<State, C>, options: ReplicaOptions): Promise<MachineReplica<State, C>> {
    checkOption(typeof machine?.name === 'string' && 'commands' in machine, 'the machine', 'a result of defineMachine', machine);
    checkOptions('machine', options, OPTIONS);
    const { signal, ...limits } = options;
    throwIfAborted(signal);
    this.#closing.signal.throwIfAborted();
    this.#context.sessions.ended.throwIfAborted();
    // With `replacesByName`, there is one replica for each name, with the latest version given.
    const namesake = this.#context.replacesByName ? [...this.#replicas.keys()].findLast(({ name }) => name === machine.name) : undefined;
    const found = this.#replicas.get(namesake ?? machine);
    const opened = found === undefined || isLater(machine, namesake ?? machine) ? this.#start(machine, limits, found) : found;
    const replica = await withSignals([signal, this.#closing.signal], (either) => unlessAborted(opened, { signal: either }));
    return replica as MachineReplica<State, C>;
  }

  /** Closes every replica. Never rejects. */
  async close(reason: RecipeError): Promise<void> {
    this.#closing.abort(reason);
    await Promise.allSettled([...this.#replicas.values()].map(async (opened) => (await opened).close()));
  }

  #start(machine: Machine, limits: ReplicaOptions, former: Promise<MachineReplica> | undefined): Promise<MachineReplica> {
    const { name } = machine;
    if (this.#replicas.size >= REPLICAS_MAX)
      throw new RecipeError('FULL', `${REPLICAS_MAX} machines are open: define ${quoted(name)} only once, or close those that are unused`);
    const { sessions, root, telemetry, memory } = this.#context;
    const path = namedPath(root, 'machines', name);
    const options = { ...limits, ...replicaOptionsOf(this.#context), signal: this.#closing.signal };
    const opening = { path, machine, options, memory: { budget: memory } };
    const open = (): Promise<MachineReplica> => telemetry.detached(async () => (await openZnodeReplica(sessions.current, opening)).replica);
    // A version begins only when no replica lacks it.
    const opened = former?.then((replica) => replica.close()).then(open, open) ?? open();
    this.#replicas.set(machine, opened);
    const live = async (replica: MachineReplica): Promise<void> => {
      replica.isPaced = true;
      this.#failures.delete(name);
      const named = { subject: `the machine ${quoted(name)}`, replica };
      this.running.add(named);
      const failure = await replica.ended;
      this.running.delete(named);
      if (failure !== undefined) this.#failures.set(name, failure.message);
    };
    const forget = (): void => void this.#replicas.delete(machine);
    opened.then((replica) => live(replica).then(forget), forget);
    return opened;
  }
}

/** Returns the options that every replica takes from its coordinator. */
export function replicaOptionsOf({ acl, instance, logger, metrics }: Context): OpenMachineOptions {
  return { acl, label: `${instance.host}:${instance.pid}`, logger, registry: metrics?.forMachines };
}

function isLater(a: Machine, b: Machine): boolean {
  return (a.version - b.version || (a.correction ?? 0) - (b.correction ?? 0)) > 0;
}
