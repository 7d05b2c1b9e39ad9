/** A reader is away while its server restarts or goes back, and other replicas write snapshots. */
import * as fc from 'fast-check';
import { CreateMode, Ensemble, SeededRandom, VirtualClock } from 'quorate';
import { expect, test } from 'vitest';
import { RestorableStores } from '../../../../checks/harness/restorable-stores.ts';
import { EPOCHS_MAX } from '../../src/core/epoch-ends.js';
import { type Head, snapshotName } from '../../src/core/znode-layout.js';
import { hasLostLog } from '../../src/internal.js';
import { compact } from '../../src/znodes/compaction.js';
import { foundOrFind } from '../../src/znodes/founding.js';
import { LogReader } from '../../src/znodes/log-reader.js';
import type { Access } from '../../src/znodes/requests.js';
import { bank } from '../support/bank.js';
import { settled } from '../support/virtual-time.js';
import { Listener, layout, snapshotOf } from '../support/znode-site.js';

/**
 * A `cramped` snapshot deletes its entries at once, as below a full quota. An `unlisted` one is
 * written by a replica of a release before 0.10, after which a `newcomer` replaces the usual
 * writer.
 */
type Step = 'entry' | 'epoch' | 'snapshot' | 'cramped' | 'unlisted' | 'newcomer';

interface Absence {
  /** The steps before the store is copied, until the reader leaves, and until it returns. */
  readonly copied?: readonly Step[];
  readonly seen: readonly Step[];
  readonly missed: readonly Step[];
  /** True if the copy is put back when the reader has left. */
  readonly goesBack: boolean;
}

class Servers {
  readonly stores: RestorableStores;
  readonly #clock: VirtualClock;
  ensemble!: Ensemble;
  #writer = new LogReader(new Listener());

  constructor(clock: VirtualClock) {
    this.#clock = clock;
    this.stores = new RestorableStores(clock);
  }

  async start(): Promise<void> {
    this.ensemble = await Ensemble.start({ servers: 1, clock: this.#clock, random: new SeededRandom(1), storage: this.stores.storage });
    await this.visit((access) => foundOrFind(access, { machine: bank, restore: undefined, onWait() {} }));
  }

  /** Works in a session of its own, a little later than all before. */
  async visit(work: (access: Access) => Promise<unknown>): Promise<void> {
    await new Promise<void>((resolve) => this.#clock.setTimer(2, resolve));
    const client = await this.ensemble.connect();
    const { signal } = new AbortController();
    await work({ client, layout, acl: undefined, replica: 'r', segmentBytes: 1, signal, once: {} }).finally(() => client.close());
  }

  async take(steps: readonly Step[]): Promise<void> {
    for (const step of steps) {
      if (step === 'newcomer') this.#writer = new LogReader(new Listener());
      else if (step === 'epoch') await this.stores.putBack(this.ensemble, await this.stores.copy());
      else await this.visit((access) => this.#write(access, step));
      if (step === 'unlisted') this.#writer = new LogReader(new Listener());
    }
  }

  async #write(access: Access, step: Step): Promise<unknown> {
    const writer = step === 'unlisted' ? new LogReader(new Listener()) : this.#writer;
    await comeBack(writer, access);
    const { position, epochs } = writer;
    const head = writer.head as Head;
    if (step === 'entry')
      return access.client.create(layout.nextEntry(head.id, head.generation), '', { mode: CreateMode.PERSISTENT_SEQUENTIAL });
    const draft = { name: snapshotName(head.generation + 1, 'r', 1), entries: position.entry, parts: snapshotOf() };
    return compact(access, head, step === 'unlisted' ? draft : { ...draft, epochs, isCramped: step === 'cramped' });
  }
}

async function comeBack(reader: LogReader, access: Access): Promise<void> {
  await reader.checkHistory(access);
  await reader.catchUp(access);
}

type Outcome = 'stops' | 'takes the snapshot' | 'goes on';

function outcomeOf({ copied = [], seen, missed, goesBack }: Absence): Promise<Outcome> {
  const clock = new VirtualClock();
  const servers = new Servers(clock);
  const listener = new Listener();
  const reader = new LogReader(listener);
  const play = async (): Promise<Outcome> => {
    await servers.start();
    await servers.take(copied);
    const copy = await servers.stores.copy();
    await servers.visit((access) => comeBack(reader, access));
    await servers.take(seen);
    await servers.visit((access) => comeBack(reader, access));
    listener.heard.length = 0;
    if (goesBack) await servers.stores.putBack(servers.ensemble, copy).then(() => servers.take(['newcomer']));
    await servers.take(missed);
    return servers
      .visit((access) => comeBack(reader, access))
      .then(
        () => (listener.heard[0] === 'snapshot' ? 'takes the snapshot' : 'goes on'),
        (error) => (hasLostLog(error) ? 'stops' : Promise.reject(error)),
      );
  };
  return settled(clock, play()).finally(() => servers.ensemble.close());
}

const IDLE: readonly Step[] = ['epoch', 'newcomer'];
const LISTED: readonly Step[] = [...IDLE, 'entry', 'entry', 'snapshot', 'cramped'];
const ANY: readonly Step[] = [...LISTED, 'epoch', 'unlisted'];
const RUNS = { numRuns: 40 };

const stepsOf = (steps: readonly Step[]): fc.Arbitrary<Step[]> => fc.array(fc.constantFrom(...steps), { maxLength: 8, size: 'max' });
const writes = (steps: readonly Step[]): boolean => steps.some((step) => !IDLE.includes(step));
const epochs = (count: number): Step[] => Array.from({ length: count }, (): Step[] => ['entry', 'epoch']).flat();

/** Returns absences whose restore loses something that the reader has read. */
function losses(steps: readonly Step[]): fc.Arbitrary<Absence> {
  return fc.record({ copied: stepsOf(steps), seen: stepsOf(LISTED).filter(writes), missed: stepsOf(steps), goesBack: fc.constant(true) });
}

test('a reader stops after every restore that loses what it has read', () =>
  fc.assert(
    fc.property(losses(ANY), async (absence) => (await outcomeOf(absence)) === 'stops'),
    { numRuns: 2 * RUNS.numRuns },
  ));

test('a reader that has lost nothing never stops, if each snapshot lists its epochs', () => {
  const [copied, missed] = [stepsOf(LISTED), stepsOf(LISTED)];
  const withoutRestore = fc.record({ copied, seen: stepsOf(LISTED), missed, goesBack: fc.constant(false) });
  const withoutLoss = fc.record({ copied, seen: stepsOf(IDLE), missed, goesBack: fc.constant(true) });
  const property = fc.property(fc.oneof(withoutRestore, withoutLoss), async (absence) => (await outcomeOf(absence)) !== 'stops');
  return fc.assert(property, { numRuns: 2 * RUNS.numRuns });
});

const TWO_SNAPSHOTS: readonly Step[] = ['snapshot', 'snapshot'];

test.each<[string, readonly Step[], readonly Step[]]>([
  ['the end of its epoch', ['entry'], TWO_SNAPSHOTS],
  ['only the beginning of a segment', ['snapshot'], [...TWO_SNAPSHOTS, 'snapshot']],
  ['an epoch in which the new log has nothing', ['epoch', 'entry'], ['epoch', ...TWO_SNAPSHOTS]],
  ['an epoch whose number is used again', ['epoch', 'entry'], ['entry', 'entry', 'entry', ...TWO_SNAPSHOTS]],
  ['an epoch that the writer knows only from a snapshot', ['entry'], [...TWO_SNAPSHOTS, 'newcomer', 'snapshot']],
  ['an epoch that the writer has read beside an earlier release', ['entry'], ['entry', 'unlisted', ...TWO_SNAPSHOTS]],
  ['the oldest epoch of a full list', ['entry'], [...epochs(EPOCHS_MAX - 2), ...TWO_SNAPSHOTS]],
  ['an epoch that is older than the list', ['entry'], [...epochs(EPOCHS_MAX - 1), ...TWO_SNAPSHOTS]],
])('a reader stops if the servers have lost %s', async (_, seen, missed) =>
  expect(await outcomeOf({ seen, missed, goesBack: true })).toBe('stops'),
);

test.each<[string, readonly Step[], readonly Step[]]>([
  ['ends its epoch with its last txn', ['entry'], ['epoch', ...TWO_SNAPSHOTS]],
  ['has its epoch as the oldest', ['entry'], [...epochs(EPOCHS_MAX - 1), ...TWO_SNAPSHOTS]],
])('a sound reader takes a snapshot whose list %s', async (_, seen, missed) =>
  expect(await outcomeOf({ seen, missed, goesBack: false })).toBe('takes the snapshot'),
);

test.each<[string, readonly Step[], readonly Step[]]>([
  ['begins within its epoch', ['epoch', 'entry'], ['entry', 'unlisted', 'newcomer', ...TWO_SNAPSHOTS]],
  ['begins after its epoch', ['entry'], ['epoch', 'entry', 'unlisted', 'newcomer', ...TWO_SNAPSHOTS]],
  ['has dropped its epoch', ['entry'], [...epochs(EPOCHS_MAX), ...TWO_SNAPSHOTS]],
])('a sound reader has no proof, and stops, at a list that %s', async (_, seen, missed) =>
  expect(await outcomeOf({ seen, missed, goesBack: false })).toBe('stops'),
);
