/** The programs of a simulation as replicas of a machine whose log is kept in znodes. */
import { type Client, isFinal } from '@quorate/client/internal';
import { isMachineError, openMachine } from '@quorate/machine';
import { isZooKeeperError } from '@quorate/protocol';
import type { ActorProcess } from '../scenario/actor-process.js';
import type { Actor, Program } from '../scenario/scenario.js';
import type { ScenarioRun } from '../scenario/scenario-run.js';
import type { AnyReplica } from './machine-checker.js';
import type { MachineLoad } from './machine-load.js';

/** Short segments make the replicas write snapshots, trim the log, and restore. */
const OPTIONS = { segmentBytes: 16 * 1024, compareEveryMs: 400, timeoutMs: Number.POSITIVE_INFINITY };

/** Starts the programs. They run until the world ends. */
export function spawnReplicas(stage: ScenarioRun, load: MachineLoad): void {
  for (const number of load.numbers) {
    let id = '';
    // The record has the events of the client anyway.
    const warn = (fields: object, message: string): void => void ('machine' in fields && stage.note(`${id} warns: ${message}`));
    const program: Program = (actor) => {
      id = actor.id;
      return runReplica(actor, number, stage, load);
    };
    void stage.spawn(`r${number}`, program, { client: { logger: { info() {}, warn, error: warn } } });
  }
}

async function runReplica(actor: Actor, number: number, stage: ScenarioRun, load: MachineLoad): Promise<void> {
  const { machine, options, onStarted, onStopped } = load.prepare(number, (ms) => (actor.client.clock as ActorProcess).spend(ms));
  const restart = (): void =>
    stage.vulnerable.find(({ name }) => name === actor.name)?.inject({ type: 'crashProgram', program: actor.name });
  const failure = await (async (): Promise<unknown> => {
    // The last replica ends with its session. The others go on in the next one.
    const source = number === load.numbers.length ? actor.client : successiveClients(actor);
    const replica = await openMachine(source, `/${machine.name}`, machine, { ...OPTIONS, ...options, label: actor.name });
    onStarted({
      replica: replica as AnyReplica,
      enter: (task) => actor.client.clock.defer(task),
      clock: actor.client.clock,
      isRunning: () => actor.isRunning,
      hasEnded: () => actor.diedAtMs !== undefined,
      restart,
      note: (text) => stage.note(`${actor.id} ${text}`),
    });
    return replica.ended;
  })().catch((error: unknown) => error);
  if (!isMachineError(failure)) throw failure;
  if (actor.diedAtMs === undefined) {
    if (!isZooKeeperError(failure.cause, 'SESSION_EXPIRED')) onStopped(failure);
    restart();
  }
}

function successiveClients(actor: Actor): () => Promise<Client> {
  let current = actor.client;
  return async () => {
    if (isFinal(current.state)) current = await actor.connect();
    return current;
  };
}
