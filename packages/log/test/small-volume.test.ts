/** Replicas whose stores are on volumes of 16 MiB, in virtual time. */
import { LogStorage } from '@quorate/log';
import { MemoryDisk, randomBelow, SeededRandom, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { MemoryNetwork, Replica, type Sid } from '@quorate/zab';
import { expect, test } from 'vitest';

const KIBIBYTE = 1024;
const MEBIBYTE = 1024 * KIBIBYTE;

/** An ensemble whose state is the number of delivered txns, padded to `stateBytes`. */
class Counters {
  readonly clock = new VirtualClock();
  readonly disks = new Map<Sid, MemoryDisk>();
  readonly counts = new Map<Sid, number>();
  readonly notices = new Set<string>();
  readonly #network = new MemoryNetwork({ clock: this.clock });
  readonly #replicas = new Map<Sid, Replica>();
  readonly #voters: readonly Sid[];
  stateBytes = KIBIBYTE;
  written = 0;

  constructor(size: number, capacityBytes = 16 * MEBIBYTE) {
    this.#voters = Array.from({ length: size }, (_, index) => index + 1);
    for (const sid of this.#voters) {
      const disk = new MemoryDisk({ clock: this.clock, capacityBytes, sectorBytes: MEBIBYTE });
      const storage = new LogStorage({ disk, clock: this.clock });
      storage.format({ ensembleId: 'test' }, () => storage.close());
      this.clock.advance(1);
      this.disks.set(sid, disk);
    }
    for (const sid of this.#voters) this.start(sid);
  }

  start(sid: Sid): void {
    const { clock, counts } = this;
    const disk = (this.disks.get(sid) as MemoryDisk).reopen();
    this.disks.set(sid, disk);
    counts.set(sid, 0);
    const replica = new Replica({
      sid,
      config: { version: 0, voters: this.#voters },
      transport: this.#network.transport(sid),
      storage: new LogStorage({ disk, clock, roomWaitMs: 1_000, onNotice: ({ type }) => this.notices.add(type) }),
      clock,
      tickTimeMs: 100,
      application: {
        onStatus() {},
        deliver: ({ payloads }) => void counts.set(sid, (counts.get(sid) as number) + payloads.length),
        snapshot: () => [new Uint8Array(Uint32Array.of(counts.get(sid) as number).buffer), new Uint8Array(this.stateBytes)],
        restore: (pieces) => void counts.set(sid, Buffer.concat(pieces).readUInt32LE()),
      },
    });
    this.#replicas.set(sid, replica);
    replica.start();
  }

  stop(sid: Sid): void {
    this.#replicas.get(sid)?.stop();
    this.#replicas.delete(sid);
  }

  /** Proposes txns all at once, and checks that every running replica delivers them. */
  write(txns: number, bytes: number): void {
    const running = [...this.#replicas.values()];
    for (let tries = 0; tries < 100 && !running.every(({ status }) => status.serving); tries++) this.clock.advance(100);
    const leader = running.find((replica) => replica.isServingLeader);
    for (let txn = 0; txn < txns; txn++) leader?.propose(new Uint8Array(bytes));
    this.written += txns;
    const isDelivered = (): boolean => [...this.#replicas.keys()].every((sid) => this.counts.get(sid) === this.written);
    for (let tries = 0; tries < 200 && !isDelivered(); tries++) this.clock.advance(10);
    for (const sid of this.#replicas.keys()) expect(this.counts.get(sid), `server ${sid}`).toBe(this.written);
  }

  usedBytes(sid: Sid): number {
    return [...(this.disks.get(sid) as MemoryDisk).files().values()].reduce((bytes, { length }) => bytes + length, 0);
  }

  /** Lets another program take all but `leftBytes` of a volume of 16 MiB. */
  fill(sid: Sid, leftBytes: number): void {
    const bytes = 16 * MEBIBYTE - this.usedBytes(sid) - leftBytes;
    this.disks.get(sid)?.create('other', (file) => file instanceof Error || file.reserve(bytes, () => {}));
    this.clock.advance(1);
  }
}

test('a small store takes three times its volume in writes, without a warning', () => {
  const world = new Counters(1);
  for (let round = 0; round < 200; round++) world.write(16, 16 * KIBIBYTE);
  expect([...world.notices]).toEqual([]);
});

test.each([16, 4096])('a small store on %i MiB stays below 16 MiB, however often it restarts', (mebibytes) => {
  const world = new Counters(1, mebibytes * MEBIBYTE);
  for (let round = 0; round < 40; round++) {
    world.write(1, 10);
    expect(world.usedBytes(1)).toBeLessThan(12 * MEBIBYTE);
    world.stop(1);
    world.start(1);
  }
});

test('a burst that is larger than the volume waits for snapshots', () => {
  const world = new Counters(3);
  world.stateBytes = MEBIBYTE;
  world.write(24, MEBIBYTE);
});

test('data of a third of the volume is kept without the older snapshot, with a warning', () => {
  const world = new Counters(1);
  world.stateBytes = 5.5 * MEBIBYTE;
  for (let round = 0; round < 64; round++) world.write(4, 64 * KIBIBYTE);
  expect([...world.notices]).toEqual(['nearlyFull']);
});

test('a store goes on if another program takes the rest of the volume', () => {
  const world = new Counters(1);
  for (let round = 0; round < 8; round++) world.write(4, 64 * KIBIBYTE);
  world.fill(1, 0);
  for (let round = 0; round < 200; round++) world.write(1, 32 * KIBIBYTE);
  expect([...world.notices]).toEqual(['nearlyFull']);
});

test('a volume that is full of log is freed at the next start', () => {
  const world = new Counters(1);
  world.write(1, 10);
  world.stop(1);
  const { clock } = world;
  // Nobody asks this store whether it wants a snapshot.
  const storage = new LogStorage({ disk: (world.disks.get(1) as MemoryDisk).reopen(), clock });
  const append = (): void =>
    storage.append({ zxid: makeZxid(1, world.written + 1), payloads: [new Uint8Array(100 * KIBIBYTE)] }, (error) => {
      if (error !== undefined) return;
      world.written++;
      append();
    });
  storage.recover(append);
  clock.advance(1);
  expect(world.usedBytes(1)).toBeGreaterThan(15.5 * MEBIBYTE);
  world.start(1);
  for (let round = 0; round < 20; round++) world.write(4, 64 * KIBIBYTE);
});

test('a follower catches up after fewer than 500 txns that exceed its volume', () => {
  const world = new Counters(3);
  world.write(1, 10);
  world.stop(1);
  for (let round = 0; round < 10; round++) world.write(4, 512 * KIBIBYTE);
  world.start(1);
  world.write(1, 10);
});

test.each([1, 2, 3])('three servers catch up after absences of any length (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const world = new Counters(3);
  for (let round = 0; round < 6; round++) {
    const sid = 1 + randomBelow(random, 3);
    world.stop(sid);
    world.clock.advance(1_000);
    for (let left = randomBelow(random, 20); left > 0; left--) world.write(4, randomBelow(random, 256 * KIBIBYTE));
    world.start(sid);
    world.write(1, 10);
  }
});
