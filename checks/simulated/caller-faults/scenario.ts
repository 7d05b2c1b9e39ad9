/** Callers without state, beside replicas that come, go and die. Every call has to end. */
import { type Client, isFinal } from '@quorate/client/internal';
import { ASK_OWN_REPLICA, defineMachine, isMachineError, openZnodeReplica, ZnodeCaller } from '@quorate/machine/internal';
import type { Actor, Scenario, Stage } from '@quorate/testkit';

const PATH = '/journal';

const journal = defineMachine({
  name: 'journal',
  initial: (): string[] => [],
  commands: { note: (lines, line: string) => lines.push(line) - 1 },
});

const queries = { placeOf: (lines: string[], line: string) => (lines.includes(line) ? lines.indexOf(line) : undefined) };

/** Short segments make the replicas write snapshots, trim the log, and restore. */
const OPTIONS = { segmentBytes: 8 * 1024, timeoutMs: Infinity, logger: { warn() {}, error() {} } };

/** The things that a campaign has to cause. */
export const EVENTS = {
  answered: 'an answer to a caller without state',
  death: 'a replica died during a call, and another answered',
  extinction: 'all replicas died during a call',
  standIn: 'a caller became a replica during a call',
  session: 'the session of a caller ended during a call',
};

type Caller = ZnodeCaller<string[], typeof journal.commands>;

interface Call {
  readonly line: string;
  readonly process: string;
  readonly beganAtMs: number;
  /** The answer; -1 after an error that says that nothing was done. */
  place?: number;
}

export const callersScenario: Scenario = { name: 'callers', play: (stage) => new Play(stage).play() };

/** On a standalone server of Apache, a replica that was away during two snapshots has to stop. */
export const callersOnApache: Scenario = { name: 'callers', play: (stage) => new Play(stage, 'the log may have another history').play() };

class Play {
  readonly #stage: Stage;
  readonly #allowedFailure: string | undefined;
  readonly #calls: Call[] = [];
  /** The processes that have a replica, or have died with one. */
  readonly #holders = new Set<Actor>();

  constructor(stage: Stage, allowedFailure?: string) {
    this.#stage = stage;
    this.#allowedFailure = allowedFailure;
  }

  async play(): Promise<void> {
    const stage = this.#stage;
    const replicas = ['r', 's'].slice(stage.random.uint32() % 2);
    await Promise.all([
      ...replicas.map((name) => stage.spawn(name, (actor) => this.#repeat(actor, (source) => this.#hold(actor, source)))),
      ...['a', 'b'].map((name) => stage.spawn(name, (actor) => this.#repeat(actor, (source) => this.#call(actor, source)))),
    ]);
    await stage.spawn('judge', (actor) => this.#judge(actor), { unharmed: true });
  }

  async #repeat(actor: Actor, work: (source: Source) => Promise<void>): Promise<void> {
    const source = new Source(actor);
    while (!actor.finishSignal.aborted) {
      await actor.pause(actor.random.uint32() % 400);
      await work(source).catch(this.#excuse);
    }
    await source.client.close().catch(() => {});
  }

  async #hold(actor: Actor, source: Source): Promise<void> {
    await using replica = (await source.openReplica()).replica;
    void replica.ended.then((failure) => failure && this.#excuse(failure));
    this.#holders.add(actor);
    for (let rounds = actor.random.uint32() % 20; rounds > 0; rounds--) {
      actor.inviteFault();
      await actor.pause(300, actor.finishSignal);
    }
    this.#holders.delete(actor);
  }

  async #call(actor: Actor, source: Source): Promise<void> {
    const { current, openReplica } = source;
    await using caller = new ZnodeCaller({
      client: await current(),
      next: current,
      path: PATH,
      machine: journal,
      options: OPTIONS,
      openReplica,
    });
    await caller.greet(undefined);
    const calls: Promise<void>[] = [];
    for (let left = actor.random.uint32() % 30; left > 0 && !caller.isReplica && !actor.finishSignal.aborted; left--) {
      calls.push(this.#note(actor, source, caller).catch(this.#excuse));
      if (actor.random.uint32() % 40 === 0) caller.becomeReplica();
      await actor.pause(actor.random.uint32() % (left % 3 === 0 ? 500 : 5));
    }
    calls.push(this.#note(actor, source, caller).catch(this.#excuse));
    await Promise.all(calls);
  }

  /** Submits a line. A query that waits for it, and one that follows it, must find the same. */
  async #note(actor: Actor, source: Source, caller: Caller): Promise<void> {
    const stage = this.#stage;
    const call: Call = { line: `${actor.id}:${this.#calls.length}`, process: actor.id, beganAtMs: stage.now() };
    const ask = (waits: boolean) => caller.ask({ name: 'placeOf', args: call.line, waits }, undefined).catch(this.#excuse);
    const noteEvents = this.#observe(source, caller);
    const awaited = this.#calls.push(call) % 4 === 0 ? ask(true) : undefined;
    call.place = (await caller.submit('note', call.line).catch((error) => {
      if (isMachineError(error) && !error.mayHaveBeenApplied) call.place = -1;
      throw error;
    })) as number;
    noteEvents();
    if (awaited === undefined) return;
    const found = await ask(false);
    // A line that the store has lost never comes.
    for (const place of this.#isSure(call) ? [found, await awaited] : [])
      if (place !== call.place && place !== ASK_OWN_REPLICA && stage.wentBackAtMs === undefined)
        stage.fail('Query', `${call.line} is at ${call.place}, and a query says ${String(place)}`);
  }

  /** Returns a function that counts what has happened since. */
  #observe(source: Source, caller: Caller): () => void {
    const [{ client }, { isReplica }] = [source, caller];
    const living = [...this.#holders].filter(({ diedAtMs }) => diedAtMs === undefined);
    return () => {
      if (isReplica) return;
      const deaths = living.filter(({ diedAtMs }) => diedAtMs !== undefined).length;
      this.#stage.seen(caller.isReplica ? EVENTS.standIn : EVENTS.answered);
      if (deaths > 0) this.#stage.seen(deaths === living.length ? EVENTS.extinction : EVENTS.death);
      if (client !== source.client) this.#stage.seen(EVENTS.session);
    };
  }

  async #judge(actor: Actor): Promise<void> {
    const stage = this.#stage;
    await using replica = (await new Source(actor).openReplica()).replica;
    const lines = await replica.read((all) => all);
    const lastPlaces = new Map<string, number>();
    for (const call of this.#calls) {
      const { line, process, place: answer } = call;
      const place = lines.indexOf(line);
      if (place !== lines.lastIndexOf(line)) stage.fail('Once', `${line} was applied twice`);
      if (this.#isSure(call) && place !== (answer ?? place)) stage.fail('Answer', `${line} is at ${place}, and its answer was ${answer}`);
      if (place < 0) continue;
      if (place < (lastPlaces.get(process) ?? 0)) stage.fail('Order', `${line} has overtaken an earlier call`);
      lastPlaces.set(process, place);
    }
  }

  #isSure({ beganAtMs }: Call): boolean {
    return beganAtMs > (this.#stage.wentBackAtMs ?? -1);
  }

  /** Only the allowed failure, or a store that has gone back, may make a call fail. */
  readonly #excuse = (error: unknown): void => {
    const isBug = !isMachineError(error) || (error.cause as Error | undefined)?.name === 'InvariantError';
    const isAllowed = this.#allowedFailure !== undefined && String(error).includes(this.#allowedFailure);
    if (isBug || (!isAllowed && this.#stage.wentBackAtMs === undefined)) this.#stage.fail('NoError', String(error));
  };
}

/** The clients of a process, one after the other. */
class Source {
  client: Client;
  readonly #actor: Actor;
  #connecting: Promise<Client> | undefined;

  constructor(actor: Actor) {
    this.#actor = actor;
    this.client = actor.client;
  }

  readonly current = async (): Promise<Client> => {
    if (isFinal(this.client.state))
      this.client = await (this.#connecting ??= this.#actor.connect().finally(() => (this.#connecting = undefined)));
    return this.client;
  };

  readonly openReplica = (signal?: AbortSignal) =>
    openZnodeReplica(this.current, { path: PATH, machine: journal, options: { ...OPTIONS, signal }, queries });
}
