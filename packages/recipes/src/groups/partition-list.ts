/** The partitions that one member knows. */
import { checkString, encodeUtf8, joinPath, refuse, validatePath } from '@quorate/protocol/internal';
import { encodeMemberRecord, PARTITIONS } from '../formats/partition-records.js';
import { memberChooser } from './consistent-hash.js';

/** The size of a list as JSON. A member stores it in one znode, which has less than 1 MiB. */
const LIST_BYTES_MAX = 1_000_000;

export class PartitionList {
  /** The directory of the group. */
  readonly path: string;
  readonly names: ReadonlySet<string>;
  /** The data of the member's znode. */
  readonly record: string;
  readonly #choose: (key: string) => string | undefined;

  /**
   * @throws ZooKeeperError BAD_ARGUMENTS if a name gives no valid path.
   * @throws TypeError if the list is none, or is too large.
   */
  constructor(path: string, partitions: readonly string[]) {
    if (!Array.isArray(partitions)) throw new TypeError('partitions must be an array of names');
    this.path = path;
    this.names = new Set(partitions);
    for (const name of this.names) {
      checkString('the name of a partition', name);
      validatePath(this.pathOf(name));
    }
    this.record = encodeMemberRecord([...this.names]);
    const bytes = encodeUtf8(this.record).length;
    if (bytes > LIST_BYTES_MAX)
      throw new TypeError(`the partitions take ${bytes} bytes as JSON, and at most ${LIST_BYTES_MAX} fit: use fewer, or shorter names`);
    this.#choose = memberChooser(this.names);
  }

  /**
   * Returns the path of a partition's lock.
   *
   * @throws TypeError if the list lacks the partition.
   */
  pathOf(partition: string): string {
    if (!this.names.has(partition)) refuse('partition', 'one of the partitions, such as partitionOf(key) returns', partition);
    return joinPath(joinPath(this.path, PARTITIONS), partition);
  }

  /** @throws TypeError if the key is no string, or if there are no partitions. */
  partitionOf(key: string): string {
    checkString('key', key);
    const partition = this.#choose(key);
    if (partition === undefined) throw new TypeError(`${this.path} has no partitions, so no key has one: list at least one`);
    return partition;
  }
}
