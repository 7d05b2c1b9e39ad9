/** Consumers that list, begin at NOW, dawdle, stop, and resume from their stored cursors. */
import { oneIn, type Random } from '@quorate/ports/internal';
import { formatCursor, formatZxid } from '@quorate/protocol/internal';
import { ChangesError, type Client, isZooKeeperError } from 'quorate';
import { between, magnitude, pick } from '../../../packages/testkit/src/world/random-streams.ts';
import { type Loop, LoopChecker } from './loop-checker.ts';
import { loginOf } from './site.ts';
import { Subtree } from './subtree.ts';
import { type Applied, txnsBetween } from './tree-history.ts';
import { ifAnswer } from './writer.ts';

type Scene = Pick<Loop, 'world' | 'site' | 'history'>;

/** The grants and chroots of clients, each with the subtrees that it can follow. */
const ACCESSES = [
  { granted: '/', chroot: undefined, roots: ['/', '/o', '/p'] },
  { granted: '/o', chroot: undefined, roots: ['/o', '/o/a', '/o/b/x'] },
  { granted: '/o', chroot: '/o', roots: ['/o', '/o/a', '/o/zookeeper'] },
  { granted: '/o/a', chroot: '/o/a', roots: ['/o/a'] },
  { granted: '/o2', chroot: undefined, roots: ['/o2', '/o2/quiet'] },
] as const;

/** Returns the cursor that an item of this txn has. */
export function cursorOf({ previous, zxid, time }: Applied): string {
  return formatCursor({ before: (previous as Applied).zxid, zxid, time });
}

/** A process whose consumers share one client. It restarts from time to time. */
export class ConsumerProcess {
  readonly consumers: readonly Consumer[];
  readonly #scene: Scene;
  readonly #random: Random;
  readonly #access: (typeof ACCESSES)[number];

  constructor(scene: Scene, name: string) {
    const random = scene.world.random(name);
    const access = pick(random, ACCESSES);
    this.#scene = scene;
    this.#random = random;
    this.#access = access;
    this.consumers = Array.from({ length: between(random, 1, 2) }, (_, index) => {
      const root = pick(random, access.roots);
      return new Consumer(scene, `${name}.${index + 1} of ${root}`, new Subtree(root, access.chroot));
    });
  }

  async run(): Promise<void> {
    const { world, site } = this.#scene;
    const [random, { granted, chroot }] = [this.#random, this.#access];
    for (;;) {
      const client = await site.connect({ random, chroot, login: loginOf(granted) });
      const stop = new AbortController();
      world.clock.setTimer(between(random, 0, 10_000), () => world.isCalm || stop.abort());
      await Promise.all(this.consumers.map((consumer) => consumer.follow(client, stop.signal)));
      await client.close().catch(ifAnswer);
      await world.sleep(pick(random, [0, 300, 3_000]));
    }
  }
}

export class Consumer {
  readonly #scene: Scene;
  readonly #name: string;
  readonly #subtree: Subtree;
  readonly #random: Random;
  /** The last cursor that it has stored, and the session that gave it. */
  #stored: { readonly cursor: string; readonly txn: Applied; readonly client?: Client } | undefined;

  constructor(scene: Scene, name: string, subtree: Subtree) {
    this.#scene = scene;
    this.#name = name;
    this.#subtree = subtree;
    this.#random = scene.world.random(name);
  }

  /** The text of its lag; undefined if it has caught up. */
  get lag(): string | undefined {
    const due = this.#stored && txnsBetween(this.#stored.txn, this.#scene.history.head);
    if (due === undefined) return `${this.#name} has no cursor of the servers' history`;
    const next = due.find((txn) => this.#subtree.changesOf(txn).length > 0);
    return next && `${this.#name} lacks ${formatZxid(next.zxid)}`;
  }

  /** Runs one loop after the other, until the signal aborts or the session expires. */
  async follow(client: Client, signal: AbortSignal): Promise<void> {
    const { world } = this.#scene;
    try {
      for (;;) await this.#loop(client, signal);
    } catch (error) {
      if (isZooKeeperError(error, 'SESSION_EXPIRED')) world.sometimes.note('a loop ends with SESSION_EXPIRED');
      else if (error !== signal.reason) throw error;
      world.log(`${this.#name} stops: ${(error as Error).message}`);
    }
  }

  async #loop(client: Client, signal: AbortSignal): Promise<void> {
    const [{ world }, random, subtree] = [this.#scene, this.#random, this.#subtree];
    if (!world.isCalm) this.#changeMind();
    const stored = this.#stored;
    const start = stored?.txn ?? (oneIn(random, 4) ? 'NOW' : 'LISTING');
    const after = stored?.cursor ?? (start === 'NOW' ? start : undefined);
    const checker = new LoopChecker({ ...this.#scene, name: this.#name, client, subtree, start });
    world.log(`${this.#name} begins at ${typeof start === 'string' ? start : formatZxid(start.zxid)}`);
    if (start === 'LISTING') world.onListing();
    let [askedAtMs, itemsLeft] = [world.clock.now(), magnitude(random, 200)];
    try {
      for await (const item of client.changes(subtree.path, { after, signal })) {
        checker.onItem(item);
        if (stored !== undefined && stored === this.#stored) this.#noteResumption(stored.txn, stored.client ?? client, client);
        if (subtree.hasChroot) world.sometimes.note('an item comes under a chroot');
        this.#stored = checker.at && { cursor: item.cursor, txn: checker.at, client };
        if (!world.isCalm && oneIn(random, 10)) await world.sleep(magnitude(random, 3_000));
        if (!world.isCalm && itemsLeft-- === 0) break;
        askedAtMs = world.clock.now();
      }
    } catch (error) {
      if (!(error instanceof ChangesError)) throw error;
      checker.onError(error, askedAtMs);
      if (error.code !== 'UNREADABLE') this.#stored = undefined;
    }
    await world.sleep(1 + magnitude(random, 500));
  }

  /** Sometimes drops the cursor, or takes an older one, mostly from around the base of a log. */
  #changeMind(): void {
    const [{ history }, random] = [this.#scene, this.#random];
    if (oneIn(random, 4)) this.#stored = undefined;
    if (!oneIn(random, 4)) return;
    const [{ txns }, base] = [history, pick(random, this.#bases)];
    const index = oneIn(random, 3) ? magnitude(random, txns.length) : txns.findIndex(({ zxid }) => zxid === base) + between(random, -1, 2);
    const txn = txns[index];
    if (txn !== undefined) this.#stored = { cursor: cursorOf(txn), txn };
  }

  get #bases(): number[] {
    return [...this.#scene.site.volumes.values()].flatMap(({ bases }) => bases);
  }

  #noteResumption({ previous }: Applied, earlier: Client, client: Client): void {
    const { sometimes } = this.#scene.world;
    if (earlier !== client) sometimes.note('a loop resumes in a new session');
    if (previous?.previous !== undefined && this.#bases.includes(previous.zxid)) sometimes.note('a loop resumes at the base of a log');
  }
}
