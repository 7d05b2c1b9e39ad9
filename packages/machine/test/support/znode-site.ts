/** A log in znodes on one server in virtual time: the replica under test, and a rival. */

import { setImmediate } from 'node:timers/promises';
import { decodeUtf8 } from '@quorate/protocol/internal';
import { Client, CreateMode, Ensemble, SeededRandom, VirtualClock } from 'quorate';
import { writeSections } from '../../src/core/state/snapshot-format.js';
import { pack } from '../../src/core/values/tokens.js';
import { type Head, snapshotName, ZnodeLayout } from '../../src/core/znode-layout.js';
import type { LogHandler } from '../../src/index.js';
import { compact } from '../../src/znodes/compaction.js';
import { foundOrFind } from '../../src/znodes/founding.js';
import { LogReader } from '../../src/znodes/log-reader.js';
import { type Access, onceOn } from '../../src/znodes/requests.js';
import { bank } from './bank.js';
import { TappedConnector } from './tapped-connector.js';
import { settled } from './virtual-time.js';

/** The number of steps of the clock after which a test counts as stuck. */
const STEPS_MAX = 3_000;

export const layout = new ZnodeLayout('/m');

/** The size of a state whose snapshot takes two znodes. */
export const TWO_PIECES = 500 * 1024;

export function snapshotOf({ version = 1, bytes = 0 } = {}): Generator<Uint8Array> {
  return writeSections([[pack([1, bank.name, version])], [new Uint8Array(bytes)]]);
}

/** A machine that only notes what its log tells it. Its entries are texts. */
export class Listener implements LogHandler {
  readonly heard: string[] = [];
  readonly failures: Error[] = [];
  readonly wantsSnapshot = false;
  version = 1;
  stateBytes = 0;
  backlogBytes = 0;
  isConnected = false;
  connections = 0;
  lists = 0;
  snapshots = 0;
  deliver = (entry: Uint8Array): void => void this.heard.push(decodeUtf8(entry));
  restore = (): void => void this.heard.push('snapshot');
  afterBacklog = (task: () => void): void => task();
  onSynced = (tag: number): void => void this.heard.push(`synced ${tag}`);
  onReplicas = (): void => void this.lists++;
  onFailure = (error: Error): void => void this.failures.push(error);

  snapshot(): Iterable<Uint8Array> {
    this.snapshots++;
    return snapshotOf(this);
  }

  onConnected(): void {
    this.isConnected = true;
    this.connections++;
  }

  onDisconnected(): void {
    this.isConnected = false;
  }
}

export type Site = Awaited<ReturnType<typeof openSite>>;

/** Runs a test. `/m` has an empty log if `isFounded`, and no time passes if `isTimeless`. */
export async function atSite(test: (site: Site) => Promise<void>, { isFounded = true, isTimeless = false } = {}): Promise<void> {
  const clock = new VirtualClock();
  const site = await settled(clock, openSite(clock));
  try {
    if (isFounded) await settled(clock, site.found());
    const running = test(site);
    const ended = running.catch(() => {}).then(() => true);
    // All promises run before each step, so that no timer overtakes them.
    for (let steps = 0; !(await Promise.race([ended, setImmediate(false)])); steps++) {
      if (isTimeless) clock.advance(0);
      else if (steps > STEPS_MAX || !clock.step()) throw new Error('the test waits for something that does not happen');
    }
    await running;
  } finally {
    await site.ensemble.close();
  }
}

async function openSite(clock: VirtualClock) {
  const random = new SeededRandom(1);
  const ensemble = await Ensemble.start({ servers: 1, clock, random });
  const tap = new TappedConnector(ensemble.connector());
  const warnings: string[] = [];
  const note = (_: object, message: string): void => void warnings.push(message);
  const logger = { info() {}, warn: note, error: note };
  const client = await Client.connect({ connector: tap, clock, random, logger, sessionTimeoutMs: 30_000 });
  const other = await ensemble.connect();
  const stopping = new AbortController();
  const common = { layout, acl: undefined, segmentBytes: 1, signal: stopping.signal };
  const access: Access = { ...common, client, replica: 'own', once: onceOn(client) };
  const rival: Access = { ...common, client: other, replica: 'rival', once: {} };
  const children = async (path: string): Promise<string[]> => (await other.getChildren(path)).children.sort();
  const head = (): Promise<Head> => other.getData(layout.head).then(({ data, stat }) => layout.decodeHead(data, stat));
  return {
    ...{ ensemble, tap, client, other, access, warnings, children, head },
    stop: () => stopping.abort(new Error('stopped')),
    sleep: (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve)),
    /** Lets the rival create the machine. */
    found: (restore?: string) => foundOrFind(rival, { machine: bank, restore, onWait() {} }),
    /** Lets the rival append an entry, and returns its path. */
    async append(text: string): Promise<string> {
      const { id, generation } = await head();
      return (await other.create(layout.nextEntry(id, generation), text, { mode: CreateMode.PERSISTENT_SEQUENTIAL })).path;
    },
    /** Lets the rival publish a snapshot of all entries. */
    async publish(version = 1): Promise<void> {
      const now = await head();
      const entries = (await children(layout.segment(now.id, now.generation))).length;
      const writer = new LogReader(new Listener());
      await writer.catchUp(rival);
      await compact(rival, now, {
        name: snapshotName(now.generation + 1, 'rival', 1),
        entries,
        epochs: writer.epochs,
        parts: snapshotOf({ version }),
      });
    },
  };
}
