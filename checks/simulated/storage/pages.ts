/**
 * Keeps a tree in one store through many lives. Txns go on while its pages are saved. Each life
 * ends in a power loss, which may also spoil the newest snapshot. The next life must find every
 * durable txn, and exactly the tree that the last txn it finds had left.
 */
import { LogStorage } from '@quorate/log';
import { MemoryDisk, oneIn, pick, type Random, randomBelow, SeededRandom, VirtualClock } from '@quorate/ports/internal';
import { concatBytes, crc32, encodeTxn, makeZxid, OPEN_ACL_UNSAFE, OpCode, READ_ACL_UNSAFE, type Txn } from '@quorate/protocol/internal';
import { Database } from '@quorate/server/internal';
import type { StoredImage } from '@quorate/zab';
import { databaseOf } from '../../../packages/system/src/store/stored-database.ts';
import { count, type Tally } from './tally.ts';

export const LIVES = 'lives of a tree';

const LIVES_PER_SEED = 10;
const STEPS_MAX = 400;
const SESSION = 7n;
const NAMES = ['a', 'b', 'c', 'ä'];
const DATA_BYTES = [0, 1, 10, 100, 100, 1_000, 20_000];

/** The facts that a store must keep from one life to the next. */
interface History {
  /** The checksum of the state after each txn. */
  readonly states: Map<number, number>;
  durable: number;
}

export function keepTree(seed: number, tally: Tally): void {
  const random = new SeededRandom(seed);
  const history: History = { states: new Map([[0, checksumOf(new Database())]]), durable: 0 };
  let clock = new VirtualClock();
  let disk = new MemoryDisk({ clock, sectorBytes: 512 });
  for (let life = 1; life <= LIVES_PER_SEED; life++) {
    const storage = new LogStorage({ disk, clock, segmentBytes: 32 * 1024 });
    const image = recover(storage, clock);
    const database = databaseOf(image);
    const failure = image.damage ?? faultOf(database, history);
    if (failure !== undefined) return void tally.failures.push(`seed ${seed}, life ${life}: ${failure}`);
    count(tally, LIVES);
    if (image.snapshot !== undefined) count(tally, 'starts from pages');
    const saved = live({ storage, clock, database, random, history, epoch: life });
    storage.close();
    clock = new VirtualClock();
    disk = disk.crash(random, { clock, sectorBytes: 512 });
    // Only a second intact snapshot makes sure that the store can do without the newest.
    if (saved < 2 || !oneIn(random, 2)) continue;
    disk = MemoryDisk.of(withSpoiledSnapshot(disk.files(), random), { clock, sectorBytes: 512 });
    count(tally, 'snapshots spoiled');
  }
}

function recover(storage: LogStorage, clock: VirtualClock): StoredImage {
  let found: StoredImage | Error | undefined;
  storage.recover((result) => {
    found = result;
  });
  while (found === undefined && clock.step());
  if (found === undefined || found instanceof Error) throw found ?? new Error('recover never called back');
  return found;
}

function faultOf(database: Database, { states, durable }: History): string | undefined {
  if (database.lastZxid < durable) return 'a durable txn is lost';
  return states.get(database.lastZxid) === checksumOf(database) ? undefined : 'the tree differs from the one that was saved';
}

function checksumOf(database: Database): number {
  return crc32(concatBytes([...database.snapshot()]));
}

interface Life {
  readonly storage: LogStorage;
  readonly clock: VirtualClock;
  readonly database: Database;
  readonly random: Random;
  readonly history: History;
  readonly epoch: number;
}

/** Mixes txns, snapshots and the steps of the disk. Returns the number of finished snapshots. */
function live({ storage, clock, database, random, history, epoch }: Life): number {
  let [counter, begun, saved] = [0, 0, 0];
  for (let steps = randomBelow(random, STEPS_MAX); steps > 0; steps--) {
    clock.step();
    if (!oneIn(random, 8)) continue;
    const txn = nextTxn(database, random);
    const zxid = makeZxid(epoch, ++counter);
    const header = { clientId: SESSION, cxid: counter, zxid, time: randomBelow(random, 5_000), type: txn.type };
    database.apply(header, txn, () => {});
    history.states.set(zxid, checksumOf(database));
    storage.append({ zxid, payloads: [encodeTxn(header, txn, database.tree.digest)] }, (error) => {
      if (error !== undefined) throw error;
      history.durable = zxid;
    });
    if (begun > saved || !oneIn(random, 2)) continue;
    begun++;
    storage.saveSnapshot(zxid, database.localSnapshot(), (error) => {
      if (error !== undefined) throw error;
      saved++;
    });
  }
  return saved;
}

/** Walks down a random path. Creates its first missing znode, or changes or deletes the last. */
function nextTxn({ tree }: Database, random: Random): Txn {
  const data = new Uint8Array(pick(random, DATA_BYTES)).fill(randomBelow(random, 256));
  let parent = tree.find('/');
  for (let path = `/${pick(random, NAMES)}`; parent !== undefined; path += `/${pick(random, NAMES)}`) {
    const node = tree.find(path);
    const acl = oneIn(random, 3) ? READ_ACL_UNSAFE : OPEN_ACL_UNSAFE;
    if (node === undefined)
      return { type: OpCode.create, path, data, acl, ephemeral: oneIn(random, 5), parentCVersion: tree.cversion(parent) + 1 };
    if (tree.childCount(node) === 0 && oneIn(random, 2)) return { type: OpCode.delete, path };
    if (tree.ephemeralOwner(node) !== 0n || oneIn(random, 4)) return { type: OpCode.setData, path, data, version: tree.version(node) + 1 };
    parent = node;
  }
  throw new Error('a tree has its root');
}

/** Flips a bit of the newest snapshot, cuts it, or turns its words around. */
export function withSpoiledSnapshot(files: Map<string, Uint8Array>, random: Random): Map<string, Uint8Array> {
  const names = [...files.keys()].filter((name) => name.startsWith('snapshot'));
  const name = names.sort().at(-1) as string;
  const bytes = Buffer.from(files.get(name) as Uint8Array);
  if (bytes.length === 0) return files;
  const at = randomBelow(random, bytes.length);
  const kind = pick(random, ['flip', 'cut', 'turn']);
  if (kind === 'flip') bytes.writeUint8(bytes.readUint8(at) ^ (1 << randomBelow(random, 8)), at);
  if (kind === 'turn') bytes.subarray(0, bytes.length - (bytes.length % 4)).swap32();
  return files.set(name, new Uint8Array(kind === 'cut' ? bytes.subarray(0, at) : bytes));
}
