/** What a server stands on: stores that are founded and read, the ensemble, and the way to its peers. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LogStorage, type Notice } from '@quorate/log';
import { type Random, realClock, realRandom } from '@quorate/ports';
import { epochOf, type Zxid } from '@quorate/protocol';
import {
  type Completion,
  type Config,
  type FoundingOptions,
  type Mark,
  MemoryNetwork,
  type ServerOptions,
  type Sid,
  type Snapshot,
  type Storage,
  type StoredImage,
  type Transport,
  zookeeperPayloads,
} from '@quorate/server';
import { nameOf } from '@quorate/zab';
import { checkImported } from './apache/unimported-data.js';
import type { ServerConfig } from './config/server-config.js';
import type { Logger } from './monitoring/server-log.js';
import { configText } from './peers/peer-address.js';
import { peerTransport } from './peers/peer-transport.js';
import { readBackup, restoredName } from './store/backup-file.js';
import { FileDisk } from './store/file-disk.js';
import { INITIALIZE_FILE } from './store/store-files.js';

/**
 * Prepares an empty directory for a new ensemble: gives it a name, and what it begins with. The ensemble begins once all of its voters are reached and none of them has
 * ever been part of one, so preparing the new disk of a server that has lost its old one does no harm.
 *
 * @param backup what the ensemble begins with, as the command `snapshot` of an admin port gave it, or the path of such a file; nothing when absent. One voter needs it, and all may have the same
 * one: the name of the ensemble then tells of it.
 * @returns the name of the ensemble.
 * @throws RangeError where the store is not empty. TypeError for a backup that is none, or is damaged. What the disk says.
 */
export async function formatStore(dataDir: string, ensembleId: string, backup?: Uint8Array | string): Promise<string> {
  await checkImported(dataDir);
  let name = ensembleId;
  await withStore(dataDir, async (storage) => {
    name = await prepareStore(storage, ensembleId, backup);
  });
  return name;
}

/**
 * Returns the name of the ensemble that a directory belongs to; undefined for an empty one.
 *
 * @throws what the disk says, also if a server uses the directory.
 */
export async function ensembleNameOf(dataDir: string): Promise<string | undefined> {
  let name = '';
  await withStore(dataDir, async (storage) => {
    name = nameOf((await recovered(storage)).mark?.ensembleId ?? '');
  });
  return name === '' ? undefined : name;
}

/** The same for an empty store of any kind, which no server has recovered. */
export async function prepareStore(storage: Storage, ensembleId: string, backup?: Uint8Array | string): Promise<string> {
  if (ensembleId === '') throw new RangeError('an ensemble has a name: ensembleId must not be empty');
  const begin = backup === undefined ? undefined : readBackup(backup);
  const name = begin === undefined ? ensembleId : restoredName(ensembleId, begin);
  checkUnused(await recovered(storage));
  if (begin !== undefined) await fill(storage, begin);
  // Last, so that a store which was not filled to its end counts for nothing.
  await completed((done) => storage.saveMark(founderMark(name, begin?.zxid ?? (0 as Zxid)), done));
  return name;
}

/** Does something with the store of a directory. Whoever comes next finds the directory free. */
export async function withStore(
  dataDir: string,
  work: (storage: LogStorage) => Promise<void>,
  onNotice: (notice: Notice) => void = () => {},
): Promise<void> {
  const disk = FileDisk.open(dataDir);
  const storage = new LogStorage({ disk, clock: realClock, onNotice });
  try {
    await work(storage);
  } finally {
    storage.close();
    await disk.released;
  }
}

/** The mark of a store that was prepared for a new ensemble. @param begins the last txn that it was given. */
export function founderMark(ensembleId: string, begins: Zxid): Mark {
  return { ensembleId, begins, isPending: true };
}

/** @throws RangeError for a store that has been in use, or was prepared before. One whose server has only waited for the others may still be prepared. */
function checkUnused({ acceptedEpoch, mark, snapshot, runs, damage }: StoredImage): void {
  const isFree = mark === undefined || (mark.isPending === true && mark.ensembleId === '');
  if (acceptedEpoch !== 0 || !isFree || snapshot !== undefined || runs.length > 0 || damage !== undefined)
    throw new RangeError('only an empty store can be formatted: this one has been in use');
}

/** Puts into an empty store what a server with this history would have there. */
async function fill(storage: Storage, snapshot: Snapshot): Promise<void> {
  const epoch = epochOf(snapshot.zxid);
  await completed((done) => storage.saveAcceptedEpoch(epoch, done));
  await completed((done) => storage.installSnapshot(snapshot, [], done));
  await completed((done) => storage.saveCurrentEpoch(epoch, done));
}

export function recovered(storage: Storage): Promise<StoredImage> {
  return new Promise((resolve, reject) => storage.recover((result) => (result instanceof Error ? reject(result) : resolve(result))));
}

export function completed(start: (done: Completion) => void): Promise<void> {
  return new Promise((resolve, reject) => start((error) => (error === undefined ? resolve() : reject(error))));
}

export function ensembleConfigOf({ sid = 1, servers, groups }: ServerConfig): Config {
  if (servers === undefined) return { version: 0, voters: [sid] };
  const sidsOf = (observing: boolean): Sid[] =>
    servers.filter(({ observer = false }) => observer === observing).map((server) => server.sid);
  return { version: 0, voters: sidsOf(false), observers: sidsOf(true), ...(groups !== undefined && { groups }) };
}

/** How a server founds an ensemble. `initialize` in its directory says, as in ZooKeeper, that the directory is empty on purpose. */
export function foundingOf(config: ServerConfig, random: Random): FoundingOptions {
  const { autocreate, memory = false, dataDir, abandonVoters = false } = config;
  const isAlone = ensembleConfigOf(config).voters.length === 1;
  const isMeant = dataDir !== undefined && existsSync(join(dataDir, INITIALIZE_FILE));
  const digits = (): string => random.uint32().toString(16).padStart(8, '0');
  return {
    id: (digits() + digits()).slice(0, 12),
    fromNothing: memory || isMeant || (autocreate ?? !isAlone),
    abandonsVoters: abandonVoters,
  };
}

/** Returns the servers for `/zookeeper/config`; nothing where their addresses are not known. */
export function membersOf(config: ServerConfig): Pick<ServerOptions, 'members'> {
  const { servers } = config;
  if (servers === undefined) return {};
  const text = configText(ensembleConfigOf(config), new Map(servers.map((server) => [server.sid, server])));
  return { members: new TextEncoder().encode(text) };
}

/** The way to the peers; for a server that stands alone it leads nowhere. */
export async function transportOf(config: ServerConfig, log: Logger): Promise<Transport> {
  const { sid = 1, servers = [], transport, peerHost, peerTls, insecurePeers } = config;
  if (transport !== undefined) return transport();
  if (servers.length <= 1) return new MemoryNetwork({ clock: realClock }).transport(sid);
  return peerTransport({
    sid,
    config: ensembleConfigOf(config),
    servers: new Map(servers.map((server) => [server.sid, server])),
    bindHost: peerHost,
    tls: peerTls,
    insecurePeers,
    clock: realClock,
    random: realRandom,
    payloads: zookeeperPayloads,
    onViolation: (violation) => log.warn({ sid, violation }, 'a peer was cut off'),
  });
}
