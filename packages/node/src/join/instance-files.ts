/** The data directory of an instance (docs/reference/data-formats.md). */
import { existsSync } from 'node:fs';
import { mkdir, open, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { realClock, realRandom } from '@quorate/ports';
import { type Identity, parseIdentity, randomId } from '../instance/identity.js';
import { completed, formatStore, recovered, withStore } from '../server-parts.js';
import { FileDisk } from '../store/file-disk.js';
import { detachedImage } from '../store/recorded-config.js';

export const IDENTITY_FILE = 'instance.json';
export const STORE = 'store';
export const OUTDATED_STORE = 'outdated-store-';
const BACKUP = 'backup';

/** The files that indicate the store of an instance, of a plain server, or of Apache ZooKeeper. */
const DATA = /^(?:store|manifest-.|version-2)$/;

export class InstanceFiles {
  readonly storeDir: string;
  readonly #dataDir: string;
  readonly #lock: FileDisk;
  #identity: Identity;

  private constructor(dataDir: string, name: string) {
    this.#dataDir = dataDir;
    this.storeDir = join(dataDir, STORE);
    this.#lock = FileDisk.open(dataDir);
    this.#identity = { name, id: randomId(realRandom) };
  }

  /**
   * Locks a directory, and reads or creates its identity.
   *
   * @throws DiskError LOCKED if it is in use, or TypeError if it holds other data.
   */
  static async open({ dataDir, name }: { readonly dataDir: string; readonly name: string }): Promise<InstanceFiles> {
    const files = new InstanceFiles(resolve(dataDir), name);
    try {
      await completed((done) => files.#lock.lock(done));
      await files.#load();
      return files;
    } catch (error) {
      await files.close();
      throw error;
    }
  }

  /** The identity that is durable. */
  get identity(): Identity {
    return this.#identity;
  }

  async saveIdentity(identity: Identity): Promise<void> {
    const path = join(this.#dataDir, IDENTITY_FILE);
    await writeFile(`${path}.new`, `${JSON.stringify(identity, undefined, 2)}\n`, { flush: true });
    await rename(`${path}.new`, path);
    await sync(this.#dataDir);
    this.#identity = identity;
  }

  async deleteStore(): Promise<void> {
    await rm(this.storeDir, { recursive: true, force: true });
    await sync(this.#dataDir);
  }

  async setStoreAside(id: string): Promise<void> {
    if (existsSync(this.storeDir)) await rename(this.storeDir, join(this.#dataDir, OUTDATED_STORE + id));
    await sync(this.#dataDir);
  }

  /** Of a damaged store, the readable part remains. The mark comes last, so it proves the rest. */
  detachStore(): Promise<void> {
    return withStore(this.storeDir, async (storage) => {
      const { snapshot, mark, acceptedEpoch, currentEpoch } = detachedImage(await recovered(storage), realClock.wallNow());
      await completed((done) => storage.saveMark(undefined, done));
      await completed((done) => storage.saveAcceptedEpoch(acceptedEpoch, done));
      await completed((done) => storage.installSnapshot(snapshot, [], done));
      await completed((done) => storage.saveCurrentEpoch(currentEpoch, done));
      await completed((done) => storage.saveMark(mark, done));
    });
  }

  /** Keeps a copy of a backup, under the name that the founders compare. */
  async saveBackup(bytes: Iterable<Uint8Array>, name: string): Promise<void> {
    await writeFile(join(this.#dataDir, BACKUP), bytes, { mode: 0o600 });
    await sync(join(this.#dataDir, BACKUP));
    await this.saveIdentity({ name: this.#identity.name, id: randomId(realRandom), backup: name });
  }

  async restoreStore(): Promise<void> {
    await mkdir(this.storeDir, { recursive: true });
    await formatStore(this.storeDir, this.#identity.name, join(this.#dataDir, BACKUP));
    await sync(this.#dataDir);
  }

  deleteBackup(): Promise<void> {
    return rm(join(this.#dataDir, BACKUP), { force: true });
  }

  close(): Promise<void> {
    this.#lock.close();
    return this.#lock.released;
  }

  async #load(): Promise<void> {
    const refusal = (fault: string): TypeError => new TypeError(`dataDir ${this.#dataDir} ${fault}: give this instance an empty directory`);
    const names = await readdir(this.#dataDir);
    if (!names.includes(IDENTITY_FILE)) {
      if (names.some((name) => DATA.test(name))) throw refusal(`has a server's data, but no ${IDENTITY_FILE}`);
      return this.saveIdentity(this.#identity);
    }
    const stored = parseIdentity(await readFile(join(this.#dataDir, IDENTITY_FILE), 'utf8'));
    if (stored === undefined) throw refusal(`has a damaged ${IDENTITY_FILE}`);
    if (stored.name !== this.#identity.name) throw refusal(`belongs to "${stored.name}", not to "${this.#identity.name}"`);
    this.#identity = stored;
  }
}

/** Flushes a file or a directory. */
export async function sync(path: string): Promise<void> {
  const handle = await open(path, 'r');
  await handle.sync().finally(() => handle.close());
}
