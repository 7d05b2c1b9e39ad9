/**
 * Finds the changes that a persistent watch missed between two connections, by comparing the
 * current znodes with the state that the watch has reported.
 *
 * Each znode is compared when its reply arrives. By then the watch has delivered exactly the events
 * before that reply, so each difference is a missed change. A change during the comparison arrives
 * as an event and is not reported twice.
 */
import { ErrorCode, isZooKeeperError, joinPath, NO_ZXID, OpCode, type Stat, TextMap, TextSet, type Zxid } from '@quorate/protocol/internal';
import type { CallOptions } from '../calls/arguments.js';
import { LenientCall } from '../calls/promise-call.js';
import { children } from '../calls/results.js';
import { WHILE_IT_LIVES } from '../calls/retries.js';
import type { NodeEventType, WatchEvent, Watcher } from '../calls/watcher.js';
import type { Dispatch } from '../machine/dispatch.js';

/**
 * The number of znodes that one watch remembers. If there are more, the watch reports EVENTS_MISSED
 * in place of the changes.
 */
export const CATCH_UP_NODES_MAX = 100_000;

/**
 * A znode as the watch last reported it. A zxid is undefined if the event had none, as before
 * ZooKeeper 3.9.
 */
interface ReportedNode {
  czxid: Zxid | undefined;
  mzxid: Zxid | undefined;
  pzxid: Zxid | undefined;
  readonly children: TextMap<ReportedNode>;
}

/** The children of a znode and its Stat; undefined if there is no znode. */
type Listing = { readonly children: readonly string[]; readonly stat: Stat } | undefined;

export class CatchUp {
  readonly #dispatch: Dispatch;
  readonly #path: string;
  readonly #recursive: boolean;
  /**
   * The znodes that the watch has reported, as a tree. The znode at the path of the watch has the
   * name ''.
   */
  readonly #known = new TextMap<ReportedNode>();
  #size = 0;
  /** Every event up to this zxid was delivered before the connection was lost. */
  #toldUpTo: Zxid = NO_ZXID;
  #comparing = false;
  /** True if the connection was lost again during a comparison. */
  #again = false;

  constructor(dispatch: Dispatch, path: string, recursive: boolean) {
    this.#dispatch = dispatch;
    this.#path = path;
    this.#recursive = recursive;
  }

  /**
   * Remembers the znodes that exist. It is called once, when the watch is set.
   *
   * @throws ZooKeeperError if a znode cannot be read.
   * @throws RangeError if there are too many znodes.
   */
  learn(options: CallOptions | undefined): Promise<void> {
    return this.#compare(NO_ZXID, () => {}, options?.signal);
  }

  /**
   * Passes an event of the watch on to `tell`. In place of EVENTS_MISSED it reports the changes
   * that were missed.
   */
  on(event: WatchEvent, tell: Watcher): void {
    if (event.type !== 'EVENTS_MISSED') {
      this.#remember(event);
      return tell(event);
    }
    this.#again = this.#comparing;
    if (this.#comparing) return;
    this.#toldUpTo = this.#dispatch.machine.eventsToldUpTo;
    this.#compare(event.zxid, tell, undefined).catch((error) => {
      if (!isZooKeeperError(error, 'SESSION_EXPIRED')) tell(event);
    });
  }

  #remember({ type, path, zxid: at }: WatchEvent): void {
    const { siblings, name } = this.#locate(path);
    const zxid = at > 0 ? at : undefined;
    const known = siblings?.get(name);
    if (type === 'NODE_CREATED' && known === undefined) this.#add(siblings, name, { czxid: zxid, mzxid: zxid, pzxid: zxid });
    if (known === undefined) return;
    if (type === 'NODE_DELETED') this.#remove(siblings, name, path);
    else if (type === 'NODE_DATA_CHANGED') known.mzxid = zxid;
    else if (type === 'NODE_CHILDREN_CHANGED') known.pzxid = zxid;
  }

  /**
   * Compares all znodes of the watch with those that are remembered, and reports the differences.
   *
   * @param missedAt the zxid of the events for deleted znodes. The true one is unknown.
   */
  async #compare(missedAt: Zxid, tell: Watcher, signal: AbortSignal | undefined): Promise<void> {
    this.#comparing = true;
    try {
      do {
        this.#again = false;
        // Parents are compared before their children.
        const due = [this.#path];
        for (const path of due) {
          // This runs while the answer is handled, before any event that comes after it.
          const compare = (listing?: Listing): readonly string[] => this.#compareOne(path, listing, missedAt, tell);
          const request = { type: OpCode.getChildren2, path, watch: false };
          const call = new LenientCall(request, undefined, (body) => compare(children(body)), ErrorCode.NO_NODE, compare);
          const names = await this.#dispatch.submit(call, { retry: WHILE_IT_LIVES, signal });
          if (this.#recursive) for (const name of names) due.push(joinPath(path, name));
        }
      } while (this.#again);
    } finally {
      this.#comparing = false;
    }
  }

  /**
   * Compares one znode with what is remembered of it, and reports the differences. Returns the
   * names of its children.
   */
  #compareOne(path: string, listing: Listing, missedAt: Zxid, tell: Watcher): readonly string[] {
    const { siblings, name } = this.#locate(path);
    const note = (type: NodeEventType, at: string, zxid: Zxid): void => tell({ type, path: at, zxid });
    const tellRemoved = (from: TextMap<ReportedNode> | undefined, child: string, at: string, zxid: Zxid): void => {
      for (const gone of this.#remove(from, child, at)) note('NODE_DELETED', gone, zxid);
    };
    if (listing === undefined) {
      tellRemoved(siblings, name, path, missedAt);
      return [];
    }
    const { czxid, mzxid, pzxid } = listing.stat;
    let known = siblings?.get(name);
    if (known !== undefined && this.#isUnreported(czxid, known.czxid)) {
      tellRemoved(siblings, name, path, czxid);
      known = undefined;
    }
    if (known === undefined) {
      if (this.#size >= CATCH_UP_NODES_MAX) throw tooMany(this.#path);
      known = this.#add(siblings, name, listing.stat);
      note('NODE_CREATED', path, czxid);
    } else {
      if (this.#isUnreported(mzxid, known.mzxid)) note('NODE_DATA_CHANGED', path, mzxid);
      if (!this.#recursive && this.#isUnreported(pzxid, known.pzxid)) note('NODE_CHILDREN_CHANGED', path, pzxid);
      Object.assign(known, { czxid, mzxid, pzxid });
    }
    const there = new TextSet(listing.children);
    for (const child of known?.children.keys() ?? [])
      if (!there.has(child)) tellRemoved(known?.children, child, joinPath(path, child), missedAt);
    return listing.children;
  }

  /** Returns true if the watch has not reported a zxid. Servers may go back to a lower one. */
  #isUnreported(zxid: Zxid, told: Zxid | undefined): boolean {
    return told === undefined ? zxid > this.#toldUpTo : zxid !== told;
  }

  /**
   * Returns the place of a znode in the remembered tree. `siblings` is undefined if its parent is
   * not remembered.
   */
  #locate(path: string): { siblings: TextMap<ReportedNode> | undefined; name: string } {
    const below = path.slice(this.#path === '/' ? 0 : this.#path.length);
    const names = below === '/' ? [''] : below.split('/');
    const name = names.pop() ?? '';
    let siblings: TextMap<ReportedNode> | undefined = this.#known;
    for (const parent of names) siblings = siblings?.get(parent)?.children;
    return { siblings, name };
  }

  #add(
    siblings: TextMap<ReportedNode> | undefined,
    name: string,
    { czxid, mzxid, pzxid }: Omit<ReportedNode, 'children'>,
  ): ReportedNode | undefined {
    // A znode that is not remembered here is reported again by the next comparison.
    if (siblings === undefined || this.#size >= CATCH_UP_NODES_MAX) return undefined;
    const known = { czxid, mzxid, pzxid, children: new TextMap<ReportedNode>() };
    siblings.set(name, known);
    this.#size++;
    return known;
  }

  /**
   * Forgets a znode and everything below it. Returns their paths, children before their parents.
   */
  #remove(siblings: TextMap<ReportedNode> | undefined, name: string, path: string): string[] {
    const known = siblings?.get(name);
    if (known === undefined) return [];
    siblings?.delete(name);
    const gone = [{ at: path, known }];
    for (const each of gone) for (const [child, below] of each.known.children) gone.push({ at: joinPath(each.at, child), known: below });
    this.#size -= gone.length;
    return gone.map(({ at }) => at).reverse();
  }
}

function tooMany(path: string): RangeError {
  return new RangeError(
    `${path}: a watch with catchUp remembers at most ${CATCH_UP_NODES_MAX} znodes: leave catchUp out, and read again at EVENTS_MISSED`,
  );
}
