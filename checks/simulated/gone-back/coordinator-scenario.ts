/** Three instances of a service, each with a job, a leader, a lock and two values. */
import { unless } from '@quorate/client/internal';
import { type Coordinator, openCoordinator, type Value } from '@quorate/service';
import type { Actor, Scenario, Stage } from '@quorate/testkit';
import { Calls, confirm, expectView, isSure, repeat, workThenJudge } from './effects.ts';
import { keep, LatestHolders } from './holding-scenarios.ts';
import { slowly, TOKENS } from './value-scenarios.ts';

class Service {
  readonly #stage: Stage;
  readonly #updates: Calls;
  readonly #holders: LatestHolders;
  /** The runs of the job, each with its time as the stage counts it. */
  readonly #runs: { readonly name: string; readonly dueAtMs: number }[] = [];
  readonly #lastAtMs = { job: 0, leader: 0 };

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#updates = new Calls(stage);
    this.#holders = new LatestHolders(stage);
  }

  async play(): Promise<void> {
    const stage = this.#stage;
    const judge = async (actor: Actor): Promise<void> => {
      await using coordinator = await this.#open(actor);
      this.#updates.judge((await coordinator.value('list', TOKENS, { initial: [] })).current);
    };
    await workThenJudge(stage, (actor) => this.#instance(actor), judge);
    this.#holders.current.judgeExclusion();
    const runs = this.#runs.filter(({ dueAtMs }) => isSure(stage, dueAtMs)).map(({ name }) => name);
    if (new Set(runs).size < runs.length) stage.fail('JobOnce', `a time has run twice: ${runs}`);
  }

  #open(actor: Actor): Promise<Coordinator> {
    const error = ({ err }: { err?: unknown }, message: string): void => this.#stage.fail('NoErrors', `${actor.id}: ${message}: ${err}`);
    return openCoordinator(actor, { logger: { info() {}, warn() {}, error } });
  }

  async #instance(actor: Actor): Promise<void> {
    const stage = this.#stage;
    await using coordinator = await this.#open(actor);
    this.#schedule(actor, coordinator);
    const list = await coordinator.value('list', TOKENS, { initial: [] });
    const own = await coordinator.value(actor.id, TOKENS);
    const update = (): Promise<void> => this.#updates.make((token) => list.update((now) => slowly(actor, [...now, token])));
    const hold = (): Promise<void> => {
      const holders = this.#holders.current;
      return coordinator.locks.request('lock', (lock) => keep(actor, holders, Object.create(lock)));
    };
    // The value of this instance stays as the store has left it, so that no write refreshes it.
    const set = async (): Promise<void> => (stage.wentBackAtMs === undefined ? this.#set(own) : undefined);
    await Promise.all([update, hold, set].map((round) => repeat(actor, () => unless('SESSION_EXPIRED', round()))));
    const stored = async (name: string): Promise<unknown> => {
      await using fresh = await coordinator.value(name, { ...TOKENS });
      return fresh.current;
    };
    await expectView(
      stage,
      actor,
      () => own.current,
      () => stored(actor.id),
    );
    await expectView(
      stage,
      actor,
      () => list.current,
      () => stored('list'),
    );
    await repeat(actor, () => unless('SESSION_EXPIRED', this.#set(own)));
    const fromMs = stage.now();
    const idle = (): string[] => Object.entries(this.#lastAtMs).flatMap(([name, atMs]) => (atMs > fromMs ? [] : [name]));
    await expectView(stage, actor, idle, async () => []);
  }

  #set(value: Value<string[] | undefined, string[]>): Promise<void> {
    const text = `${this.#stage.now()}`;
    return confirm(
      this.#stage,
      'set',
      () => value.set([text]),
      async () => (await value.get())?.[0] === text,
    );
  }

  #schedule(actor: Actor, coordinator: Coordinator): void {
    const stage = this.#stage;
    coordinator.job('job', '* * * * * *', { rerun: true }, ({ scheduledAt, attempt, signal }) => {
      const lateMs = actor.client.clock.wallNow() - scheduledAt.getTime();
      this.#runs.push({ name: `${scheduledAt.toISOString()}/${attempt}`, dueAtMs: stage.now() - lateMs - 1 });
      this.#lastAtMs.job = stage.now();
      return actor.pause(500, signal);
    });
    coordinator.lead('leader', ({ signal }) => {
      this.#lastAtMs.leader = stage.now();
      return actor.pause(700, signal);
    });
  }
}

export const coordinatorScenario: Scenario = { name: 'coordinator', play: (stage) => new Service(stage).play() };
