/**
 * Runs the server of `file:`, which answers locks without a flush, through many lives
 * (docs/decisions/storage.md#volatile-locks). A life ends in a power loss, a kill or a failed
 * flush, and the next one has any time on its clock.
 *
 * Whatever the server has applied, a reader or a watcher may have seen. Of that, a kill may take
 * nothing, and a power loss only the znodes of locks. No token or sequence number may come again.
 */
import { inspect, LogStorage } from '@quorate/log';
import { MemoryDisk, oneIn, pick, type Random, randomBelow, SeededRandom, VirtualClock } from '@quorate/ports/internal';
import {
  CONTAINER_OWNER,
  CreateMode,
  isSequential,
  joinPath,
  type MultiOp,
  NO_ZXID,
  OPEN_ACL_UNSAFE,
  OpCode,
  READ_ACL_UNSAFE,
  type Request,
  type ServerMessage,
} from '@quorate/protocol/internal';
import { MemoryNetwork, Server } from '@quorate/server/internal';
import type { DataTree, NodeHandle } from '@quorate/tree';
import type { StoredImage } from '@quorate/zab';
import { databaseOf } from '../../../packages/system/src/store/stored-database.ts';
import { lastTokenIn } from '../../harness/last-token.ts';
import { withSpoiledSnapshot } from './pages.ts';
import { count, type Tally } from './tally.ts';

export const LOCK_LIVES = 'lives of a server with locks';

const LIVES_PER_SEED = 10;
const NOW_MS = Date.UTC(2027, 0, 1);
const HOUR_MS = 3_600_000;
/** The steps of a life. The longest has more locks in a row than may stay without a flush. */
const STEPS_MAX = [100, 1_000, 1_000, 12_000];
/** The znode below which no container is made, so that its count of children must last. */
const PLAIN = '/plain';
const PATHS = ['/a', '/b', '/a/x', '/b/x', '/b/y', `${PLAIN}/x`];
const MODES = [CreateMode.PERSISTENT, CreateMode.EPHEMERAL, CreateMode.EPHEMERAL_SEQUENTIAL, CreateMode.CONTAINER];

/** The things that clients have seen so far. */
interface Seen {
  zxid: number;
  token: number;
  /** The tree, without the znodes of locks. */
  lasting: ReadonlyMap<string, string>;
  /** The greatest sequence number below each parent, by the parent's path and czxid. */
  readonly numbers: Map<string, number>;
}

export function keepLocks(seed: number, tally: Tally): void {
  const random = new SeededRandom(seed);
  const seen: Seen = { zxid: 0, token: 0, lasting: new Map(), numbers: new Map() };
  let disk = new MemoryDisk({ clock: new VirtualClock() });
  for (let index = 1; index <= LIVES_PER_SEED; index++) {
    const life = new Life(disk, random, seen);
    const hasPower = oneIn(random, 3);
    life.run();
    disk = hasPower ? life.disk : life.disk.crash(random);
    const fault = life.fault ?? faultOf(disk.files(), { hasPower, random, seen, tally });
    if (fault !== undefined) return void tally.failures.push(`seed ${seed}, life ${index}: ${fault}`);
    count(tally, LOCK_LIVES);
  }
}

interface Ending {
  readonly hasPower: boolean;
  readonly random: Random;
  readonly seen: Seen;
  readonly tally: Tally;
}

function faultOf(files: Map<string, Uint8Array>, { hasPower, random, seen, tally }: Ending): string | undefined {
  const image = imageOf(files);
  if (image.damage !== undefined) return image.damage;
  const { tree, lastZxid } = databaseOf(image);
  if (lastZxid < seen.zxid) {
    count(tally, 'power losses that took locks');
    if (hasPower) return 'a kill has taken a txn that was answered';
    const undone = undonePaths(tree, seen.lasting);
    if (undone.length > 0) return `a power loss has taken more than locks: ${undone.join(', ')}`;
    seen.zxid = lastZxid;
  }
  if (image.snapshot === undefined) return undefined;
  const fallback = imageOf(withSpoiledSnapshot(files, random));
  return fallback.damage !== undefined || databaseOf(fallback).lastZxid === lastZxid ? undefined : 'a snapshot is ahead of the log';
}

function imageOf(files: ReadonlyMap<string, Uint8Array>): StoredImage {
  const clock = new VirtualClock();
  let found: StoredImage | Error | undefined;
  inspect(MemoryDisk.of(files, { clock }), (result) => {
    found = result instanceof Error ? result : result.image;
  });
  while (found === undefined && clock.step());
  if (found === undefined || found instanceof Error) throw found ?? new Error('inspect never called back');
  return found;
}

/** Returns the znodes that are not as they were seen. A deleted bare container may come back. */
function undonePaths(tree: DataTree, seen: Seen['lasting']): string[] {
  const found = new Map(lastingPart(tree));
  const lost = [...seen.keys()].filter((path) => found.get(path) !== seen.get(path));
  const revived = [...found.keys()].filter((path) => !seen.has(path) && !isBareContainer(tree, tree.find(path) as NodeHandle));
  return [...lost, ...revived];
}

/** Describes each znode, except unchanged bare containers, and the unnumbered entries of locks. */
function* lastingPart(tree: DataTree, path = '/', isInLock = false): Generator<[path: string, state: string]> {
  const node = tree.find(path) as NodeHandle;
  const { czxid, mzxid, aversion, cversion, dataLength, ephemeralOwner } = tree.stat(node);
  const isLock = isBareContainer(tree, node);
  const isEntry = isInLock && ephemeralOwner !== 0n && dataLength === 0 && !/\d{10}$/.test(path);
  const isUnchanged = mzxid === czxid && aversion === 0;
  if (!isEntry && !(isLock && isUnchanged)) yield [path, [czxid, mzxid, aversion, path === PLAIN && cversion].join()];
  for (const name of tree.children(node)) yield* lastingPart(tree, joinPath(path, name), isLock);
}

function isBareContainer(tree: DataTree, node: NodeHandle): boolean {
  return tree.persistedOwner(node) === CONTAINER_OWNER && tree.stat(node).dataLength === 0;
}

/** One start of the server, with one client. */
class Life {
  readonly disk: MemoryDisk;
  fault: string | undefined;
  readonly #random: Random;
  readonly #seen: Seen;
  readonly #clock: VirtualClock;
  readonly #server: Server;
  #hasFailed = false;

  constructor(disk: MemoryDisk, random: Random, seen: Seen) {
    const clock = new VirtualClock(NOW_MS + (randomBelow(random, 5) - 2) * HOUR_MS);
    const [hasPlainUsers, flushesFail] = [oneIn(random, 8), oneIn(random, 4)];
    const fails = (operation: string): boolean => flushesFail && operation === 'flush' && this.#server.status.serving && oneIn(random, 20);
    this.disk = disk.reopen({ clock, onCall: ({ operation }) => (fails(operation) ? 'IO' : undefined) });
    this.#random = random;
    this.#seen = seen;
    this.#clock = clock;
    this.#server = new Server({
      sid: 1,
      config: { version: 0, voters: [1] },
      transport: new MemoryNetwork({ clock }).transport(1),
      storage: new LogStorage({ disk: this.disk, clock, segmentBytes: pick(random, [4_096, 131_072]) }),
      clock,
      founding: { id: 'locks', fromNothing: true },
      snapshotEvery: pick(random, [20, 100_000]),
      tokens: { beginsAtClock: true, hasPlainUsers: () => hasPlainUsers },
      hasVolatileTxns: true,
      onFailure: (error) => {
        this.#hasFailed = true;
        if (!flushesFail) this.fault ??= error.message;
      },
    });
  }

  run(): void {
    const [random, server] = [this.#random, this.#server];
    server.start();
    while (!server.status.serving && !this.#hasFailed) this.#clock.step();
    for (const [session] of [...server.sessions]) if (oneIn(random, 2)) server.expireSession(session);
    const port = server.accept({ send: (message) => this.#onMessage(message), close() {} });
    const fresh = { sessionId: 0n, passwd: new Uint8Array(16), lastZxidSeen: NO_ZXID };
    port.receive({ kind: 'connect', protocolVersion: 0, timeOut: 40_000, readOnly: false, ...fresh });
    let xid = 0;
    const send = (request: Request): void => port.receive({ kind: 'request', xid: ++xid, request });
    send(create(PLAIN, CreateMode.PERSISTENT));
    const locksPerOther = pick(random, [0, 3, 10_000]);
    for (let steps = randomBelow(random, pick(random, STEPS_MAX)); steps > 0 && !this.#hasFailed; steps--) {
      if (this.#clock.nextDue() === this.#clock.now() && !oneIn(random, 16)) this.#clock.step();
      else send(oneIn(random, locksPerOther + 1) ? anyRequest(random) : lockRequest(random));
      this.#look();
    }
    if (server.lastZxid === this.#seen.zxid) this.#seen.lasting = new Map(lastingPart(server.tree));
    server.stop();
  }

  /** Notes what the server has applied since the last look. */
  #look(): void {
    const [seen, { tree, lastZxid }] = [this.#seen, this.#server];
    if (lastZxid <= seen.zxid) return;
    const token = lastTokenIn(tree);
    // Txns that the start has found in the log may have been seen in an earlier life.
    if (lastZxid > this.#server.status.epoch * 2 ** 32 && token <= seen.token) this.fault ??= `the token ${token} follows ${seen.token}`;
    seen.zxid = lastZxid;
    seen.token = Math.max(token, seen.token);
  }

  #onMessage(message: ServerMessage): void {
    if (message.kind !== 'reply' || message.response?.type !== OpCode.create) return;
    const [, parent = '', digits] = /^(.*)\/[a-z](\d+)$/.exec(message.response.path) ?? [];
    const node = this.#server.tree.find(parent || '/');
    if (digits === undefined || node === undefined) return;
    const key = `${parent} ${this.#server.tree.stat(node).czxid}`;
    if (Number(digits) <= (this.#seen.numbers.get(key) ?? -1)) this.fault ??= `the number of ${message.response.path} comes again`;
    this.#seen.numbers.set(key, Number(digits));
  }
}

function create(path: string, flags: CreateMode, data = new Uint8Array(0)): MultiOp & Request {
  return { type: OpCode.create, path, data, acl: OPEN_ACL_UNSAFE, flags };
}

/** Returns the claim or the release of a lock, as a coordinator sends them. */
function lockRequest(random: Random): Request {
  const directory = `/lock-${randomBelow(random, 3)}`;
  const entry = `${directory}/entry`;
  const stamp: MultiOp = { type: OpCode.setData, path: entry, data: new Uint8Array(0), version: -1 };
  const claim = [create(directory, CreateMode.CONTAINER), create(entry, CreateMode.EPHEMERAL), stamp];
  const release = [entry, directory].map((path): MultiOp => ({ type: OpCode.delete, path, version: -1 }));
  return { type: OpCode.multi, ops: oneIn(random, 2) ? claim : release };
}

function anyRequest(random: Random): Request {
  if (oneIn(random, 20))
    return { type: OpCode.setACL, path: pick(random, PATHS), acl: [...OPEN_ACL_UNSAFE, ...READ_ACL_UNSAFE], version: -1 };
  return oneIn(random, 3) ? { type: OpCode.multi, ops: [anyOp(random), anyOp(random)] } : anyOp(random);
}

function anyOp(random: Random): MultiOp & Request {
  const [path, mode, data] = [pick(random, PATHS), pick(random, MODES), new Uint8Array(oneIn(random, 4) ? 1 : 0)];
  if (oneIn(random, 3)) return { type: OpCode.delete, path, version: -1 };
  if (oneIn(random, 4)) return { type: OpCode.setData, path, data, version: -1 };
  return create(path, path.startsWith(PLAIN) && !isSequential(mode) ? CreateMode.EPHEMERAL : mode, data);
}
