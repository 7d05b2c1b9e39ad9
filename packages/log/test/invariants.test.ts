/**
 * Checks the invariants that the headers of the storage, the segment writer and the recovery state.
 * A store performs random orders. After each step that changes its disk or completes an order,
 * the test recovers what a crash at that moment would leave.
 */
import { isDeepStrictEqual } from 'node:util';
import type { LogStorage } from '@quorate/log';
import { MemoryDisk, type MemoryDiskOptions, type Random, randomBelow, SeededRandom, VirtualClock } from '@quorate/ports';
import { assert, counterOf, makeZxid } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { fileName, parseFileName } from '../src/file-names.js';
import { SNAPSHOTS_KEPT } from '../src/limits.js';
import { ManifestStore } from '../src/manifest-store.js';
import { type Recovered, recover } from '../src/recovery.js';
import { decodeSegmentHeader } from '../src/segment-header.js';
import { run } from '../src/steps.js';
import { open } from './open-store.js';

const ORDERS = 30;
const READS = new Set(['list', 'open', 'read', 'size', 'close']);

/** The contents of a store. A txn is known by its first byte, and a snapshot lists its txns. */
interface Contents {
  readonly txns: readonly number[];
  readonly epoch: number;
}

/** Gives a store random orders, and keeps the contents that each of them leads to. */
class Orders {
  readonly results: Contents[] = [{ txns: [], epoch: 0 }];
  /** The index of the last result that the store has reported as durable. */
  durable = 0;
  /** The number of txns in the last snapshot. They are never truncated. */
  #committed = 0;

  add(storage: LogStorage, random: Random): void {
    const id = this.results.length;
    const { txns, epoch } = this.results[id - 1] as Contents;
    const done = (error?: Error): void => {
      rethrow(error);
      this.durable = id;
    };
    const choice = randomBelow(random, 12);
    if (choice === 0 || id === ORDERS) {
      this.results.push({ txns, epoch: id });
      storage.saveAcceptedEpoch(id, done);
    } else if (choice === 1 && txns.length > this.#committed + 1) {
      this.results.push({ txns: txns.slice(0, -1), epoch });
      storage.truncate(makeZxid(1, txns.length - 1), done);
    } else if (choice === 2) {
      this.#committed = txns.length + 1;
      this.results.push({ txns: [...txns, id], epoch });
      storage.installSnapshot({ zxid: makeZxid(1, this.#committed), pieces: [Uint8Array.of(...txns, id)] }, [], done);
    } else if (choice < 6 && txns.length > this.#committed) {
      this.#committed = txns.length;
      storage.saveSnapshot(makeZxid(1, txns.length), [Uint8Array.from(txns)], rethrow);
    } else {
      const isVolatile = randomBelow(random, 2) === 0;
      const payloads = [new Uint8Array(2 ** randomBelow(random, 10)).fill(id)];
      this.results.push({ txns: [...txns, id], epoch });
      storage.append({ zxid: makeZxid(1, txns.length + 1), payloads }, isVolatile ? rethrow : done, isVolatile);
    }
  }
}

function rethrow(error?: Error): void {
  if (error !== undefined) throw error;
}

test.each([1, 2, 3])('the invariants of a store hold after each step (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const clock = new VirtualClock();
  let writes = 0;
  const onCall: MemoryDiskOptions['onCall'] = ({ operation }) => {
    if (!READS.has(operation)) writes++;
    return undefined;
  };
  const disk = new MemoryDisk({ clock, sectorBytes: 128, onCall });
  const { storage } = open(disk, clock);
  const orders = new Orders();
  for (let isBusy = true; isBusy || orders.results.length <= ORDERS;) {
    if (orders.results.length <= ORDERS && randomBelow(random, 16) === 0) orders.add(storage, random);
    const before = writes + orders.durable;
    isBusy = clock.step();
    if (writes + orders.durable > before) assertCrashes(disk, random, orders.results.slice(orders.durable));
  }
  expect(orders.durable).toBe(ORDERS);
});

/** Tries three crashes, which keep all, none and some of the unflushed writes. */
function assertCrashes(disk: MemoryDisk, random: Random, allowed: readonly Contents[]): void {
  const nothing = disk.unflushed().map(() => 0);
  const written = assertRecovery((options) => disk.copy(options), allowed);
  if (nothing.length === 0) return;
  const flushed = assertRecovery((options) => disk.afterPowerLoss(nothing, options), allowed);
  assertRecovery((options) => disk.crash(random, options), allowed);
  const last = written.segments.at(-1);
  if (last === undefined || written.manifest.generation !== flushed.manifest.generation) return;
  const trustedTo = written.doubtful[0]?.record.offset ?? last.end.offset;
  assert(trustedTo <= (flushed.segments.at(-1)?.end.offset ?? 0), 'a record that is not doubtful has been flushed');
}

function assertRecovery(crash: (options: MemoryDiskOptions) => MemoryDisk, allowed: readonly Contents[]): Recovered {
  const clock = new VirtualClock();
  const disk = crash({ clock, onCall: ({ operation }) => void assert(READS.has(operation), 'recovery only reads') });
  const answers: (Recovered | Error)[] = [];
  run(recover(disk, new ManifestStore(disk)), (answer) => answers.push(answer));
  clock.advance(0);
  const [recovered = new Error('no answer')] = answers;
  if (recovered instanceof Error) throw recovered;
  assert(recovered.damage === undefined && recovered.spared.length === 0, 'a crash causes no damage');
  assertManifest(recovered);
  assertFiles(recovered, disk.files());
  assertImage(recovered, allowed);
  return recovered;
}

function assertImage({ image }: Recovered, allowed: readonly Contents[]): void {
  const txns = [...(image.snapshot?.pieces[0] ?? [])];
  for (const { zxid, payloads } of image.runs) {
    assert(counterOf(zxid) === txns.length + 1, 'the image has no gap');
    for (const payload of payloads) txns.push(payload[0] as number);
  }
  const isAllowed = allowed.some((contents) => isDeepStrictEqual(contents, { txns, epoch: image.acceptedEpoch }));
  assert(isAllowed, 'a crash leaves a prefix of the orders, with all that have completed');
}

function assertManifest({ manifest: { segments, snapshots }, segments: readable }: Recovered): void {
  for (const [i, { base }] of segments.slice(1).entries()) assert(segments[i]?.end?.zxid === base, 'a segment continues a closed one');
  assert(snapshots.length <= SNAPSHOTS_KEPT, 'old snapshots are dropped');
  if (segments[0] === undefined) return;
  assert(segments[0].base <= (snapshots[0]?.zxid ?? 0), 'the log reaches back to the oldest snapshot');
  assert((snapshots.at(-1)?.zxid ?? 0) <= (readable.at(-1)?.end.zxid ?? 0), 'no snapshot is ahead of the durable log');
}

function assertFiles({ manifest, segments, garbage, nextId }: Recovered, files: ReadonlyMap<string, Uint8Array>): void {
  const listed = [
    ...manifest.segments.map(({ id }) => fileName('segment', id)),
    ...manifest.snapshots.map(({ id }) => fileName('snapshot', id)),
  ];
  for (const name of listed) assert(files.has(name) && !garbage.includes(name), 'a listed file exists, and is kept');
  for (const name of files.keys()) assert((parseFileName(name)?.id ?? 0) < nextId, 'the next file gets a new number');
  for (const { id, end } of segments) {
    const header = decodeSegmentHeader(files.get(fileName('segment', id)) as Uint8Array);
    assert(end.offset <= (header?.reserved ?? 0), 'records end within the reserved length');
  }
}
