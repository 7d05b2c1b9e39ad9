/** The data directory of an instance (docs/reference/data-formats.md). */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { realClock, realRandom } from '@quorate/ports';
import { onceClosed } from '@quorate/ports/internal';
import {
  CommitNote,
  completed,
  DATA_MODE,
  DiskCalls,
  detachedImage,
  fillStore,
  formatStore,
  ignoreInGit,
  isLostWrites,
  LockedDirectory,
  readStore,
  recovered,
  sync,
  tampered,
  withStore,
} from '@quorate/system/internal';
import { lastZxidOf } from '@quorate/zab/internal';
import { type Identity, randomId } from './core/identity.js';
import { changeFor, IDENTITY_FILE, identityIn, TERMS_FILE } from './stored-identity.js';

export const STORE = 'store';
export const OUTDATED_STORE = 'outdated-store-';
const BACKUP = 'backup';

/** The files that indicate the store of an instance, of a plain server, or of Apache ZooKeeper. */
const DATA = /^(?:store|manifest-.|version-2)$/;

export class InstanceFiles {
  readonly storeDir: string;
  readonly #directory: LockedDirectory;
  readonly #calls = new DiskCalls();
  #identity: Identity;
  /** The texts of the identity's files, as this process has read or written them. */
  readonly #stored = new Map<string, string>();

  private constructor(directory: LockedDirectory, name: string) {
    this.#directory = directory;
    this.storeDir = join(directory.path, STORE);
    this.#identity = { name, id: randomId(realRandom) };
  }

  /**
   * Locks a directory, and reads or creates its identity.
   *
   * @throws DiskError LOCKED if it is in use, or TypeError if it holds other data.
   */
  static async open({ dataDir, name }: { readonly dataDir: string; readonly name: string }): Promise<InstanceFiles> {
    const files = new InstanceFiles(await LockedDirectory.open(resolve(dataDir)), name);
    try {
      await files.#load();
      ignoreInGit(dataDir);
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
    const { name, text } = changeFor(identity, this.#stored);
    await this.#change((directory) => this.#replaceFile(join(directory, name), [Buffer.from(text)], DATA_MODE));
    this.#stored.set(name, text);
    this.#identity = identity;
    if (name === TERMS_FILE || !this.#stored.has(TERMS_FILE)) return;
    // These terms would count again if the identity returned to its former text.
    await this.#change((directory) => this.#calls.remove(join(directory, TERMS_FILE)));
    this.#stored.delete(TERMS_FILE);
  }

  /** A store with a backup of lost writes, as 0.10.0 saved them, is set aside instead. */
  deleteStore(): Promise<void> {
    return this.#change(async (directory) => {
      const store = join(directory, STORE);
      const names = existsSync(store) ? await this.#calls.promise('readdir', [store]) : [];
      await (names.some(isLostWrites) ? this.#move(store, join(directory, OUTDATED_STORE + this.#identity.id)) : this.#calls.remove(store));
    });
  }

  /**
   * Returns the last txn that the store's server knew to be committed, or else the store's last
   * txn. Returns undefined if the store cannot be read.
   */
  async lastCommit(): Promise<number | undefined> {
    if (!existsSync(this.storeDir)) return 0;
    const noted = new CommitNote(this.storeDir, this.#calls).read();
    if (noted !== undefined) return noted.zxid;
    const image = (await readStore(this.storeDir).catch(() => undefined))?.image;
    if (image === undefined || image.damage !== undefined) return undefined;
    const last = image.runs.at(-1);
    return last === undefined ? (image.snapshot?.zxid ?? 0) : lastZxidOf(last);
  }

  setStoreAside(id: string): Promise<void> {
    return this.#change(async (directory) => {
      if (existsSync(join(directory, STORE))) await this.#move(join(directory, STORE), join(directory, OUTDATED_STORE + id));
    });
  }

  /** Of a damaged store, the readable part remains. The mark comes last, so it proves the rest. */
  async detachStore(): Promise<void> {
    await this.check();
    await withStore(this.storeDir, async (storage) => {
      const { snapshot, mark, acceptedEpoch, currentEpoch } = detachedImage(await recovered(storage), realClock.wallNow());
      await completed((done) => storage.saveMark(undefined, done));
      await fillStore(storage, snapshot, acceptedEpoch, currentEpoch);
      await completed((done) => storage.saveMark(mark, done));
    });
  }

  /** Keeps a copy of a backup, under the name that the founders compare. */
  async saveBackup(bytes: Iterable<Uint8Array>, name: string): Promise<void> {
    await this.#change((directory) => this.#replaceFile(join(directory, BACKUP), bytes, 0o600));
    await this.saveIdentity({ name: this.#identity.name, id: randomId(realRandom), backup: name });
  }

  restoreStore(): Promise<void> {
    return this.#change(() => formatStore(this.storeDir, this.#identity.name, join(this.#directory.path, BACKUP)));
  }

  deleteBackup(): Promise<void> {
    return this.#change((directory) => this.#calls.remove(join(directory, BACKUP)));
  }

  /** @throws DiskError if somebody has replaced the directory or its identity. */
  async check(): Promise<void> {
    for (const name of [IDENTITY_FILE, TERMS_FILE]) {
      const [path, stored] = [join(this.#directory.path, name), this.#stored.get(name)];
      const found = await this.#calls.promise('readFile', [path, 'utf8']).catch((error) => (error.code === 'ENOENT' ? undefined : stored));
      const loss = this.#directory.loss() ?? (found === stored ? undefined : tampered(`${path} was removed or overwritten`));
      if (loss !== undefined) throw loss;
    }
  }

  close(): Promise<void> {
    return this.#directory.release();
  }

  /** Makes a durable change, unless the directory is no longer the one that was opened. */
  async #change(work: (directory: string) => Promise<unknown>): Promise<void> {
    const { anchor, path } = this.#directory;
    await this.check();
    try {
      await work(anchor);
      await sync(anchor);
    } catch (error) {
      throw Object.assign(error as Error, { message: (error as Error).message.replaceAll(anchor, () => path) });
    }
  }

  #move(from: string, to: string): Promise<void> {
    return onceClosed(() => this.#calls.promise('rename', [from, to]));
  }

  async #replaceFile(path: string, pieces: Iterable<Uint8Array>, mode: number): Promise<void> {
    await this.#calls.writeFile(`${path}.new`, pieces, mode);
    await this.#move(`${path}.new`, path);
  }

  async #load(): Promise<void> {
    const { path } = this.#directory;
    const saveFirst =
      'it may have the last copy of some writes, so save it by quorate backup. ' +
      'If the other instances serve, give this one an empty directory. ' +
      'Otherwise back up each instance, and restore the backup with the highest txn, which loses any write that it lacks';
    const refusal = (fault: string, advice = saveFirst): TypeError => new TypeError(`dataDir ${path} ${fault}: ${advice}`);
    const names = await this.#calls.promise('readdir', [path]);
    for (const name of [IDENTITY_FILE, TERMS_FILE])
      if (names.includes(name)) this.#stored.set(name, await this.#calls.promise('readFile', [join(path, name), 'utf8']));
    if (!names.includes(IDENTITY_FILE)) {
      if (names.some((name) => DATA.test(name))) throw refusal(`has a server's data, but no ${IDENTITY_FILE}`);
      await this.#directory.syncParents();
      return this.saveIdentity(this.#identity);
    }
    const stored = identityIn(this.#stored);
    if (stored === undefined) throw refusal(`has a damaged ${IDENTITY_FILE}`);
    if (stored.name !== this.#identity.name)
      throw refusal(
        `belongs to "${stored.name}", not to "${this.#identity.name}"`,
        'correct the name, or give this instance another directory',
      );
    // The last process may have ended between a change and its flush.
    await sync(path);
    this.#identity = stored;
  }
}
