/** A replica is stopped, and the next one starts at once, with new parts or the old ones. */
import { mkdtempSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LogStorage } from '@quorate/log';
import { realClock as clock, type Disk, MemoryDisk, realRandom as random } from '@quorate/ports';
import { framed, MemoryByteNetwork, MemoryNetwork, MemoryStorage, Replica, type Storage, type Transport } from '@quorate/zab';
import { zookeeperWire } from '@quorate/zab/internal';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { MemoryPeerStreams } from '../../../checks/harness/memory-peer-streams.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { FileDisk, peerTransport, udpPeers, websocketPeers } from '../src/index.js';
import { LockedDirectory } from '../src/store/locked-directory.js';
import { completed, recovered } from '../src/store/store-calls.js';

const host = '127.0.0.1';
const replicas: Replica[] = [];
const disks: FileDisk[] = [];
let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorate-'));
});

afterEach(async () => {
  vi.restoreAllMocks();
  for (const replica of replicas.splice(0)) replica.stop();
  for (const disk of disks) disk.close();
  await Promise.all(disks.splice(0).map(({ released }) => released));
  rmSync(root, { recursive: true });
});

function fileDisk(name = 'data'): FileDisk {
  const disk = FileDisk.open(join(root, name));
  disks.push(disk);
  return disk;
}

const logOn = (disk: Disk): Storage => new LogStorage({ disk, clock });
const lock = (disk: Disk): Promise<void> => completed((done) => disk.lock(done));
const stopLast = (): void => replicas.at(-1)?.stop();

/** Starts a replica. Returns 'serves', or the message of its failure. */
function start(storage: Storage, transport: Transport = new MemoryNetwork({ clock }).transport(1), sid = 1, voters = [1]): Promise<string> {
  return new Promise((resolve) => {
    const replica = new Replica({
      ...{ sid, clock, storage, transport, config: { version: 0, voters }, founding: { id: `founder${sid}` }, tickTimeMs: 200 },
      application: { deliver() {}, snapshot: () => [], restore() {}, onStatus: ({ serving }) => serving && resolve('serves') },
      onFailure: ({ message }) => resolve(message),
    });
    replicas.push(replica);
    replica.start();
  });
}

/** Returns a function that makes a part at its first call, and returns that part ever after. */
function same<T>(make: () => T): () => T {
  let part: T | undefined;
  return () => (part ??= make());
}

const logsOn = (disk: () => Disk) => (): Storage => logOn(disk());
const memory = new MemoryDisk({ clock });

test.each<[string, string, () => Storage]>([
  ['a new FileDisk', 'serves', logsOn(fileDisk)],
  ['a reopened MemoryDisk', 'serves', logsOn(() => memory.reopen())],
  ['the same MemoryStorage', 'serves', same(() => new MemoryStorage({ clock }))],
  ['the same LogStorage', 'make a new LogStorage', same(logsOn(fileDisk))],
  ['the same FileDisk', 'make a new one by FileDisk.open', logsOn(same(fileDisk))],
  ['the same MemoryDisk', 'make a new one by its reopen()', logsOn(same(() => new MemoryDisk({ clock })))],
])('with %s: %s', async (_, outcome, storage) => {
  expect(await start(storage())).toBe('serves');
  replicas[0]?.propose(Uint8Array.of(1));
  for (let restart = 0; restart < 3; restart++) {
    stopLast();
    expect(await start(storage())).toContain(outcome);
  }
});

type Network = (sid: number, ports: readonly number[]) => Transport | Promise<Transport>;
const PAIR = [1, 2];
const bySid = <T>(address: (sid: number) => T) => new Map(PAIR.map((sid) => [sid, address(sid)]));
const [messages, bytes] = [new MemoryNetwork({ clock }), new MemoryByteNetwork({ clock })];

describe.each<[string, string, Network]>([
  ['MemoryNetwork', 'serves', (sid) => messages.transport(sid)],
  ['framed', 'serves', (sid) => framed(bytes.transport(sid), { sid, clock, random })],
  [
    'zookeeperWire',
    'serves',
    (sid) => zookeeperWire(new MemoryPeerStreams(bytes, sid), { sid, peers: PAIR, electionAddress: `${host}:${sid}`, clock, random }),
  ],
  [
    'peerTransport',
    'make a new one by peerTransport',
    (sid, ports) => {
      const servers = bySid((n) => ({ host, quorumPort: Number(ports[n - 1]), electionPort: Number(ports[n + 1]) }));
      return peerTransport({ sid, config: { version: 0, voters: PAIR }, servers, clock, random });
    },
  ],
  [
    'udpPeers',
    'make a new one by udpPeers',
    async (sid, ports) => {
      const servers = bySid((n) => ({ host, port: Number(ports[n]) }));
      return framed(await udpPeers({ sid, servers, clock, random }), { sid, clock, random });
    },
  ],
  [
    'websocketPeers',
    'make a new one by websocketPeers',
    async (sid, ports) => framed(await websocketPeers({ sid, servers: bySid((n) => `ws://${host}:${ports[n]}/`) }), { sid, clock, random }),
  ],
])('over %s', (_, outcome, transportOf) => {
  test.each(PAIR)(`server %i serves with a new transport, and with the old one: ${outcome}`, async (sid) => {
    const [ports, storage] = [await freePorts(4), new MemoryStorage({ clock })];
    void start(new MemoryStorage({ clock }), await transportOf(3 - sid, ports), 3 - sid, PAIR);
    expect(await start(storage, await transportOf(sid, ports), sid, PAIR)).toBe('serves');
    stopLast();
    const transport = await transportOf(sid, ports);
    expect(await start(storage, transport, sid, PAIR)).toBe('serves');
    stopLast();
    expect(await start(storage, transport, sid, PAIR)).toContain(outcome);
  });

  test('a lone voter serves with the old transport', async () => {
    const [transport, storage] = [await transportOf(1, await freePorts(4)), new MemoryStorage({ clock })];
    await start(storage, transport);
    stopLast();
    expect(await start(storage, transport)).toBe('serves');
  });
});

describe('a directory', () => {
  test('is refused while its disk is open, as often as the store is asked', async () => {
    await lock(fileDisk());
    const storage = logOn(fileDisk());
    for (let attempt = 0; attempt < 2; attempt++) await expect(recovered(storage)).rejects.toMatchObject({ code: 'LOCKED' });
  });

  test('opens after replicas that were stopped while they started', async () => {
    for (let turns = 0; turns < 8; turns++) {
      void start(logOn(fileDisk()));
      for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate);
      stopLast();
    }
    expect(await start(logOn(fileDisk()))).toBe('serves');
  });

  /** Closes a disk whose release hangs. Returns the function that lets the release go on. */
  async function closeHanging(): Promise<() => void> {
    const disk = fileDisk();
    await lock(disk);
    const { release } = LockedDirectory.prototype;
    let resume = (): void => {};
    vi.spyOn(LockedDirectory.prototype, 'release').mockImplementationOnce(function (this: LockedDirectory) {
      return new Promise((resolve) => (resume = () => resolve(release.call(this))));
    });
    disk.close();
    return resume;
  }

  test('whose release hangs is awaited with a warning, and then goes to one successor', async () => {
    const resume = await closeHanging();
    const warned = new Promise((resolve) => vi.spyOn(process, 'emitWarning').mockImplementation(resolve));
    const impatient = fileDisk();
    void lock(impatient);
    impatient.close();
    await impatient.released;
    const locks = Promise.allSettled([lock(fileDisk()), lock(fileDisk())]);
    const first = await Promise.race([warned, locks]);
    resume();
    expect(first).toContain('this process has closed a store there');
    expect((await locks).filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
  });

  test.runIf(IS_POSIX)('is awaited under another path, and a new directory at its old path is not', async () => {
    const resume = await closeHanging();
    renameSync(join(root, 'data'), join(root, 'moved'));
    symlinkSync(join(root, 'moved'), join(root, 'link'));
    const linked = start(logOn(fileDisk('link')));
    const replaced = await start(logOn(fileDisk()));
    resume();
    expect([replaced, await linked]).toEqual(['serves', 'serves']);
  });
});
