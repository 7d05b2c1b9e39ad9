/** Tests the driver with an application that has local snapshots and restores them in steps. */
import { VirtualClock } from '@quorate/ports';
import { type Application, MemoryNetwork, MemoryStorage, type QuickRestart, Replica, type Run, type Sid } from '@quorate/zab';
import { expect, test } from 'vitest';

const [PORTABLE, LOCAL] = [1, 2];

/** An application that counts txns, and notes what happens to it. */
class Counter implements Application, QuickRestart {
  count = 0;
  readonly extraChanges = 0;
  readonly events: string[] = [];
  readonly #clock: VirtualClock;

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  deliver({ payloads }: Run): void {
    this.count += payloads.length;
    this.events.push('deliver');
  }

  snapshot(): Uint8Array[] {
    return [Uint8Array.of(PORTABLE, this.count)];
  }

  localSnapshot(): Uint8Array[] {
    this.events.push('save');
    return [Uint8Array.of(LOCAL, this.count)];
  }

  restore(): void {
    throw new Error('restoreInSteps takes its place');
  }

  *restoreInSteps(pieces: readonly Uint8Array[]): Generator<void> {
    const [format, count = 0] = pieces.flatMap((piece) => [...piece]);
    this.#clock.defer(() => this.events.push('other work'));
    for (let step = 0; step < 100; step++) yield;
    this.count = count;
    this.events.push(format === LOCAL ? 'restored local' : 'restored portable');
  }

  onStatus(): void {
    this.events.push('status');
  }
}

function ensemble(voters: readonly Sid[]) {
  const clock = new VirtualClock();
  const network = new MemoryNetwork({ clock });
  const stores = voters.map(() => new MemoryStorage({ clock }).format({ ensembleId: 'test' }));
  const start = (sid: Sid) => {
    const application = new Counter(clock);
    const storage = stores[sid - 1] as MemoryStorage;
    const limits = { earlySnapshotChangesMin: 5, committedLogTxns: 0 };
    const parts = { transport: network.transport(sid), storage, clock, application, quickRestart: application };
    const replica = new Replica({ sid, config: { version: 0, voters }, ...parts, limits, tickTimeMs: 100 });
    replica.start();
    const propose = (txns: number): void => {
      for (let i = 0; i < txns; i++) replica.propose(Uint8Array.of(i));
      clock.advance(1);
    };
    return { replica, application, storage, propose };
  };
  return { clock, start };
}

function oneServer() {
  const { clock, start } = ensemble([1]);
  const server = start(1);
  clock.advance(1_000);
  return { clock, start, ...server };
}

test('a start after a snapshot before the stop replays nothing, and lets other work run', () => {
  const { clock, start, replica, propose } = oneServer();
  propose(4);
  expect(replica.snapshotBeforeStop(() => expect.unreachable())).toBe(false);
  propose(1);
  expect(replica.snapshotBeforeStop(() => replica.stop())).toBe(true);
  clock.advance(1);
  expect(replica.status.serving).toBe(false);
  const { application } = start(1);
  clock.advance(1_000);
  expect(application.events.slice(0, 3)).toEqual(['other work', 'restored local', 'status']);
  expect(application.events).not.toContain('deliver');
  expect(application.count).toBe(5);
});

test.each([
  ['2 s have passed', 2_000, false],
  ['the server has stopped', 1, true],
])('the wait for a slow snapshot ends once %s', (_, ms, stops) => {
  const { clock, replica, storage, propose } = oneServer();
  storage.saveSnapshot = () => {};
  propose(5);
  let calls = 0;
  replica.snapshotBeforeStop(() => calls++);
  clock.advance(ms - 1);
  expect(calls).toBe(0);
  if (stops) replica.stop();
  clock.advance(1);
  expect(calls).toBe(1);
  replica.stop();
  clock.advance(5_000);
  expect(calls).toBe(1);
});

test('a server that is stopped while it restores stays stopped', () => {
  const { clock, start, replica, propose } = oneServer();
  propose(5);
  replica.snapshotBeforeStop(() => replica.stop());
  clock.advance(1);
  const next = start(1);
  while (next.application.events.length === 0) clock.step();
  next.replica.stop();
  clock.advance(1_000);
  expect(next.application.events).toEqual(['other work']);
});

test('a learner gets the portable form, and no txn before its restore has ended', () => {
  const { clock, start } = ensemble([1, 2, 3]);
  const servers = [start(2), start(3)];
  clock.advance(1_000);
  const leader = servers.find(({ replica }) => replica.isServingLeader) as (typeof servers)[number];
  for (let round = 0; round < 2; round++) {
    leader.propose(20);
    for (let second = 0; second < 3; second++) {
      leader.replica.snapshotIfIdle();
      clock.advance(1_000);
    }
  }
  expect(leader.application.events.filter((event) => event === 'save')).toHaveLength(2);
  const { application } = start(1);
  while (!application.events.includes('other work')) clock.step();
  leader.propose(3);
  clock.advance(1_000);
  expect(application.events.filter((event) => event !== 'status')).toEqual(['other work', 'restored portable', 'deliver']);
  expect(application.count).toBe(43);
});
