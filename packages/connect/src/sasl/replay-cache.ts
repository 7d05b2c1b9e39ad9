/**
 * Chooses the place where Kerberos remembers recent logins, so that a recorded one cannot be played
 * again. MIT's default is a file, which survives a restart, but on a read-only root it fails every
 * login. The file is then kept in memory, where Java keeps its cache too.
 *
 * The cache cannot be switched off instead. Unless a client asks for mutual authentication, all
 * keys of its login come from its first token, so the rest of a recording is valid too.
 */
import { access, constants } from 'node:fs/promises';

/** The flag of `memfd_create` that keeps the file from child processes. */
const MFD_CLOEXEC = 1;

type MemfdCreate = (name: string, flags: number) => number;

export class ReplayCache {
  readonly #findMemfdCreate: () => MemfdCreate;
  #descriptor: number | undefined;

  constructor(findMemfdCreate: () => MemfdCreate) {
    this.#findMemfdCreate = findMemfdCreate;
  }

  /**
   * Returns the name of the cache for the next login; undefined for the library's choice.
   *
   * @throws Error if there is no place at all.
   */
  async name(): Promise<string | undefined> {
    const { KRB5RCACHENAME: name, KRB5RCACHETYPE: type, KRB5RCACHEDIR, TMPDIR } = process.env;
    const directory = KRB5RCACHEDIR ?? TMPDIR ?? '/var/tmp';
    if (name !== undefined || (type ?? 'dfl') !== 'dfl' || (await isWritable(directory))) return undefined;
    this.#descriptor ??= this.#findMemfdCreate()('krb5-replay-cache', MFD_CLOEXEC);
    const path = `/proc/self/fd/${this.#descriptor}`;
    if (await isWritable(path)) return `file2:${path}`;
    throw new Error(`Kerberos can keep its replay cache neither in ${directory} nor in memory: set KRB5RCACHEDIR to a writable directory`);
  }
}

function isWritable(path: string): Promise<boolean> {
  return access(path, constants.W_OK).then(
    () => true,
    () => false,
  );
}
