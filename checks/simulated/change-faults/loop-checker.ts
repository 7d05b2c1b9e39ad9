/** Judges the items and the end of one loop of `client.changes` by the trees' history. */
import { formatZxid, parseCursor } from '@quorate/protocol/internal';
import type { ChangesError, ChangesItem, Client } from 'quorate';
import type { Site } from './site.ts';
import { asTreeChange, describe, type Subtree, textOf } from './subtree.ts';
import { type Applied, type TreeChange, type TreeHistory, txnsBetween } from './tree-history.ts';
import type { World } from './world.ts';

export interface Loop {
  readonly world: World;
  readonly site: Site;
  readonly history: TreeHistory;
  readonly name: string;
  readonly client: Client;
  readonly subtree: Subtree;
  readonly start: Applied | 'NOW' | 'LISTING';
}

export class LoopChecker {
  /** The txn of the last cursor that the consumer has. */
  at: Applied | undefined;
  readonly #loop: Loop;
  /** The newest txn, and the number of restores, when the loop began. */
  readonly #began: Pick<TreeHistory, 'head' | 'restores'>;

  constructor(loop: Loop) {
    this.#loop = loop;
    this.#began = { head: loop.history.head, restores: loop.history.restores };
    this.at = typeof loop.start === 'string' ? undefined : loop.start;
  }

  onItem(item: ChangesItem): void {
    const { world, history, name, start } = this.#loop;
    const cursor = parseCursor(item.cursor);
    const txn = cursor && history.find(cursor);
    const changes = item.changes.map(asTreeChange);
    world.log(`${name} gets ${cursor && formatZxid(cursor.zxid)}${item.isListing ? ', a listing' : ''}: ${describe(changes.map(textOf))}`);
    if (txn === undefined) return this.#fail('OnlyCommitted', `no tree has applied the txn of the cursor ${item.cursor}`);
    if (item.isListing !== (this.at === undefined && start === 'LISTING')) this.#fail('ExactListing', `isListing is ${item.isListing}`);
    if (this.at === undefined) this.#checkFirst(txn, changes);
    else this.#checkNext(this.at, txn, changes);
    if (this.#hasSeenRestore && history.has(txn) && txn.time > this.#began.head.time)
      world.sometimes.note(item.isListing ? 'a listing outlasts a restore' : 'a loop outlasts a restore');
    this.at = txn;
  }

  /** @param askedAtMs the time at which the consumer began to wait for an item. */
  onError({ code, message }: ChangesError, askedAtMs: number): void {
    const { world, name } = this.#loop;
    world.log(`${name} gets the error ${message}`);
    if (code === 'OTHER_HISTORY') this.#checkOtherHistory();
    else if (code === 'TOO_OLD' || code === 'UNREADABLE') this.#checkCause(code, askedAtMs);
    else this.#fail('NoUnexpectedError', message);
  }

  get #hasSeenRestore(): boolean {
    return this.#loop.history.restores > this.#began.restores;
  }

  #checkFirst(txn: Applied, changes: readonly TreeChange[]): void {
    const { world, history, subtree, start } = this.#loop;
    const since = txnsBetween(this.#began.head, txn);
    if (since === undefined && !this.#hasSeenRestore)
      this.#fail('FreshStart', `it begins at ${formatZxid(txn.zxid)}, although ${formatZxid(this.#began.head.zxid)} was applied before`);
    if (start === 'NOW') {
      world.sometimes.note('a loop begins at NOW');
      return this.#checkSame('ExactItem', changes, []);
    }
    const expected = subtree.after([history.origin, ...(txnsBetween(history.origin, txn) as Applied[])]);
    const [got, wanted] = [new Set(changes.map(textOf)), new Set(expected.map(textOf))];
    if (changes.length !== wanted.size || !wanted.isSubsetOf(got)) {
      const [extra, lacking] = [describe([...got.difference(wanted)]), describe([...wanted.difference(got)])];
      this.#fail('ExactListing', `the listing of ${changes.length} znodes at ${formatZxid(txn.zxid)} has ${extra}, and lacks ${lacking}`);
    }
    const listed = new Set<string>();
    for (const { path } of changes) {
      if (path !== subtree.path && !listed.has(path.slice(0, path.lastIndexOf('/')) || '/'))
        this.#fail('ParentsFirst', `${path} comes before its parent`);
      listed.add(path);
    }
    if (since?.some((each) => subtree.changesOf(each).length > 0)) world.sometimes.note('a subtree changes while it is listed');
    if (changes.length > 256) world.sometimes.note('a listing has more than 256 znodes');
  }

  #checkNext(at: Applied, txn: Applied, changes: readonly TreeChange[]): void {
    const { world, subtree } = this.#loop;
    const place = `${formatZxid(txn.zxid)} comes after ${formatZxid(at.zxid)}`;
    if (txnsBetween(txn, at) !== undefined) return this.#fail('NoRepeat', place);
    const txns = txnsBetween(at, txn);
    if (txns === undefined) return this.#fail('NoMixture', `${place}, which belongs to another history`);
    const skipped = txns.slice(0, -1).find((each) => subtree.changesOf(each).length > 0);
    if (skipped !== undefined) this.#fail('NoSkip', `${place}, without ${formatZxid(skipped.zxid)}`);
    this.#checkSame('ExactItem', changes, subtree.changesOf(txn));
    if (changes.length === 0) world.sometimes.note('an item only advances the cursor');
    if (changes.length > 1) world.sometimes.note('an item has several changes');
  }

  #checkSame(property: string, changes: readonly TreeChange[], expected: readonly TreeChange[]): void {
    const [got, wanted] = [changes.map(textOf), expected.map(textOf)];
    if (got.join() !== wanted.join()) this.#fail(property, `an item has ${describe(got)}, and the trees report ${describe(wanted)}`);
  }

  /** A loop may be ahead of its last item. So any restore while it runs can undo its place. */
  #checkOtherHistory(): void {
    const { world, history } = this.#loop;
    const { at } = this;
    world.sometimes.note('a loop ends with OTHER_HISTORY');
    if (at === undefined || history.has(at)) {
      if (!this.#hasSeenRestore) this.#fail('NoFalseRefusal', 'it gets OTHER_HISTORY, although no restore has undone its cursor');
    } else if (history.txns.some(({ zxid }) => zxid === at.zxid)) {
      world.sometimes.note('a cursor is refused although its zxid exists');
    }
  }

  #checkCause(code: 'TOO_OLD' | 'UNREADABLE', askedAtMs: number): void {
    const { world, site, history } = this.#loop;
    world.sometimes.note(`a loop ends with ${code}`);
    if (code === 'UNREADABLE' && !site.hadFaultyReads(askedAtMs))
      this.#fail('NoFalseRefusal', 'it gets UNREADABLE, although no read has failed');
    const from = this.at ?? this.#began.head;
    if (this.#hasSeenRestore || !history.has(from)) return;
    const sound = site.soundServers(askedAtMs);
    const keeper = sound.find((sid) => site.mustReach(sid, (from.previous ?? from).zxid));
    if (keeper !== undefined)
      this.#fail('NoFalseRefusal', `it gets ${code}, although server ${keeper} is sound and must have ${formatZxid(from.zxid)}`);
    if (code === 'TOO_OLD' && sound.length === site.sids.length)
      world.sometimes.note('a loop ends with TOO_OLD while all servers are sound');
  }

  #fail(property: string, message: string): void {
    this.#loop.world.fail(property, `${this.#loop.name}: ${message}`);
  }
}
