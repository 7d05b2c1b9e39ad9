/** A client that writes as people do, in sessions that come and go. */
import { oneIn, type Random } from '@quorate/ports/internal';
import { type Client, CreateMode, isZooKeeperError, OPEN_ACL_UNSAFE, type Operation } from 'quorate';
import { between, magnitude, pick } from '../../../packages/testkit/src/world/random-streams.ts';
import type { Plan } from './plan.ts';
import type { Site } from './site.ts';
import type { World } from './world.ts';

/** Some names begin like their neighbours, or like the servers' own znodes. */
export const PATHS = '/o /o/a /o/a/x /o/a/x/y /o/a/é /o/ab /o/b /o/b/x /o/zookeeper /o2 /o2/a /p /zookeeper2 /zookeeper/x'.split(' ');

const LEAF_MODES = [CreateMode.EPHEMERAL, CreateMode.EPHEMERAL_SEQUENTIAL, CreateMode.PERSISTENT_SEQUENTIAL];

export class Writer {
  readonly #world: World;
  readonly #site: Site;
  readonly #plan: Plan;
  readonly #random: Random;

  constructor(world: World, site: Site, plan: Plan, name: string) {
    this.#world = world;
    this.#site = site;
    this.#plan = plan;
    this.#random = world.random(name);
  }

  /** Writes until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const random = this.#random;
    while (!signal.aborted) {
      const client = await this.#site.connect({ random });
      for (let rounds = between(random, 3, 40); rounds > 0 && !signal.aborted; rounds--) {
        await Promise.all(Array.from({ length: 1 + magnitude(random, this.#plan.burstMax) }, () => this.#write(client).catch(ifAnswer)));
        await this.#world.sleep(between(random, 0, 600));
      }
      await client.close().catch(ifAnswer);
    }
  }

  async #write(client: Client): Promise<unknown> {
    const random = this.#random;
    const operation = this.#operation();
    const { path } = operation;
    if (oneIn(random, 5)) return client.multi([operation, ...this.#moreOperations()]);
    if (oneIn(random, 30)) return client.setACL(path, OPEN_ACL_UNSAFE);
    if (oneIn(random, 30)) return client.setNull(path);
    if (operation.op === 'create') return client.create(path, operation.data, { mode: operation.mode, ttlMs: operation.ttlMs });
    if (operation.op === 'setData') return client.setData(path, operation.data);
    return oneIn(random, 4) ? client.deleteSubtree(path) : client.delete(path);
  }

  /** Returns an operation that mostly suits the leader's tree. */
  #operation(): Operation {
    const random = this.#random;
    const tree = this.#site.ensemble.reportingServer?.tree;
    const wanted = pick(random, PATHS);
    const missing = PATHS.find((path) => `${wanted}/`.startsWith(`${path}/`) && tree?.find(path) === undefined);
    const [path, data] = [missing ?? wanted, this.#data()];
    if (missing === undefined) {
      if (oneIn(random, 5)) return { op: 'create', path: `${path}/n${between(random, 0, 2)}`, data, mode: pick(random, LEAF_MODES) };
      return oneIn(random, 4) ? { op: 'delete', path } : { op: 'setData', path, data };
    }
    if (oneIn(random, 6)) return { op: 'create', path, data, mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: between(random, 1, 2_000) };
    return { op: 'create', path, data, mode: oneIn(random, 5) ? CreateMode.CONTAINER : CreateMode.PERSISTENT };
  }

  #moreOperations(): Operation[] {
    const random = this.#random;
    const path = `${pick(random, ['/o', '/o/a', '/o2'])}/m`;
    const many = (): Operation[] =>
      Array.from({ length: between(random, 0, this.#plan.multiMax) }, () => ({
        op: 'create',
        path,
        mode: CreateMode.EPHEMERAL_SEQUENTIAL,
      }));
    const shortLife = (): Operation[] => [
      { op: 'create', path, data: this.#data() },
      { op: 'setData', path, data: this.#data() },
      { op: 'delete', path },
    ];
    const check = (): Operation[] => [{ op: 'check', path: pick(random, PATHS) }];
    const others = (): Operation[] => [this.#operation(), this.#operation()];
    return (oneIn(random, 10) ? many : pick(random, [shortLife, check, others]))();
  }

  #data(): Uint8Array {
    return Buffer.alloc(magnitude(this.#random, this.#plan.valueBytesMax), String(this.#random.uint32()));
  }
}

/** Lets a call fail with an answer of the servers, or with the loss of its connection. */
export function ifAnswer(error: unknown): void {
  if (!isZooKeeperError(error)) throw error;
}
