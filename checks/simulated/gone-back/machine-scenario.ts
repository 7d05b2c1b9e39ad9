/** A machine in znodes. A replica stops or shows the store, and never mixes two histories. */
import { type Client, isFinal } from '@quorate/client/internal';
import { defineMachine, type MachineReplica, openMachine } from '@quorate/machine';
import type { Actor, Scenario, Stage } from '@quorate/testkit';
import { Calls, isRejection, isSure, repeat, workThenJudge } from './effects.ts';

const list = defineMachine({
  name: 'list',
  initial: () => ({ tokens: [] as string[] }),
  commands: { append: (state, token: string) => void state.tokens.push(token) },
});

/** Short segments make the replicas write snapshots, trim the log, and restore. */
const OPTIONS = { segmentBytes: 4 * 1024, compareEveryMs: 400, timeoutMs: 10_000 };

type Replica = MachineReplica<ReturnType<typeof list.initial>, typeof list.commands>;

/** Returns a function that returns the actor's replica, and opens another if that has stopped. */
function replicaOf(stage: Stage, actor: Actor): () => Promise<Replica> {
  let { client } = actor;
  let replica: Replica | undefined;
  const current = async (): Promise<Client> => {
    if (isFinal(client.state)) client = await actor.connect();
    return client;
  };
  return async () => {
    if (replica !== undefined) return replica;
    replica = await openMachine(current, '/list', list, OPTIONS);
    void replica.ended.then((failure) => {
      replica = undefined;
      if (stage.wentBackAtMs === undefined || !isRejection(failure)) stage.fail('Stop', `${actor.id} has stopped: ${failure}`);
    });
    return replica;
  };
}

function play(stage: Stage): Promise<void> {
  const appends = new Calls(stage);
  const reads: { readonly tokens: string; readonly beganAtMs: number }[] = [];
  const work = (actor: Actor): Promise<void> => {
    const replica = replicaOf(stage, actor);
    return repeat(actor, async () => {
      const own = await replica();
      await appends.make((token) => own.submit('append', token));
      const beganAtMs = stage.now();
      reads.push({ beganAtMs, tokens: await own.read(({ tokens }) => `${tokens},`) });
    });
  };
  return workThenJudge(stage, work, async (actor) => {
    const stored = await (await replicaOf(stage, actor)()).read(({ tokens }) => [...tokens]);
    appends.judge(stored);
    const wrong = reads.find(({ tokens, beganAtMs }) => isSure(stage, beganAtMs) && !`${stored},`.startsWith(tokens));
    if (wrong !== undefined) stage.fail('View', `a replica has read ${wrong.tokens} and the store has ${stored}`);
  });
}

export const machineScenario: Scenario = { name: 'machine', play };
