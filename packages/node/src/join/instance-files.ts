/** The data directory of an instance: its identity in `instance.json`, and its data in `store`. */
import { open, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { completed } from '../server-parts.js';
import { FileDisk } from '../store/file-disk.js';
import { type Identity, parseIdentity, randomId } from './identity.js';

const IDENTITY_FILE = 'instance.json';
const STORE = 'store';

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
    this.#identity = { name, id: randomId() };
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

  /** Changes the identity atomically. Calls must not overlap. */
  async update(changes: Partial<Identity>): Promise<void> {
    const identity = { ...this.#identity, ...changes };
    const path = join(this.#dataDir, IDENTITY_FILE);
    await writeFile(`${path}.new`, `${JSON.stringify(identity, undefined, 2)}\n`, { flush: true });
    await rename(`${path}.new`, path);
    await this.#syncDirectory();
    this.#identity = identity;
  }

  async deleteStore(): Promise<void> {
    await rm(this.storeDir, { recursive: true, force: true });
    await this.#syncDirectory();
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
      return this.update({});
    }
    const stored = parseIdentity(await readFile(join(this.#dataDir, IDENTITY_FILE), 'utf8'));
    if (stored === undefined) throw refusal(`has a damaged ${IDENTITY_FILE}`);
    if (stored.name !== this.#identity.name) throw refusal(`belongs to "${stored.name}", not to "${this.#identity.name}"`);
    this.#identity = stored;
  }

  async #syncDirectory(): Promise<void> {
    const directory = await open(this.#dataDir, 'r');
    await directory.sync().finally(() => directory.close());
  }
}
