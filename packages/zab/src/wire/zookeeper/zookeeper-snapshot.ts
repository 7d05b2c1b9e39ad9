/**
 * Finds the end of the snapshot that an Apache leader sends after SNAP. The snapshot has no length
 * prefix, so the scanner follows its records without keeping them
 * (`SerializeUtils.serializeSnapshot`, `DataTree.serialize`):
 *
 *     int     count of sessions, then per session: long id, int timeout
 *     int     count of access control lists, then per list: long number, ACL[]
 *     per znode, in pre-order: string path, buffer data, long list, StatPersisted
 *     string  "/", the end marker (the root's path is empty)
 *     string  "BenWasHere"
 *
 * Scanning takes linear time and constant memory.
 */
import { ProtocolError } from '@quorate/protocol';

/** The string that ends a snapshot on a learner channel. */
export const SNAPSHOT_SIGNATURE = 'BenWasHere';

/** The size of the record `StatPersisted`. */
const STAT_BYTES = 60;
const LONG_BYTES = 8;
const INT_BYTES = 4;

/** The next field to read. A string is a length followed by its bytes. */
type Field =
  | 'SESSION_COUNT'
  | 'SESSION'
  | 'LIST_COUNT'
  | 'LIST'
  | 'SCHEME_LENGTH'
  | 'ID_LENGTH'
  | 'PATH_LENGTH'
  | 'PATH'
  | 'DATA_LENGTH'
  | 'SIGNATURE'
  | 'END';

export class SnapshotScanner {
  #field: Field = 'SESSION_COUNT';
  /** The number of bytes to skip before `#field` begins. */
  #toSkip = 0;
  /** The number of remaining sessions or ACL lists. */
  #left = 0;
  /** The number of remaining ACLs in the current list. */
  #aclsLeft = 0;
  #pathLength = 0;
  /** The bytes of the current field received so far. */
  readonly #part: number[] = [];

  /** True once the whole snapshot has been scanned. */
  get isComplete(): boolean {
    return this.#field === 'END' && this.#toSkip === 0;
  }

  /**
   * Scans the next bytes and returns how many of them belong to the snapshot.
   *
   * @throws ProtocolError if the snapshot is malformed.
   */
  scan(bytes: Uint8Array): number {
    let at = 0;
    while (at < bytes.length && !this.isComplete) {
      if (this.#toSkip > 0) {
        const skipped = Math.min(this.#toSkip, bytes.length - at);
        this.#toSkip -= skipped;
        at += skipped;
      } else {
        this.#part.push(bytes[at++] as number);
        if (this.#part.length === this.#fieldBytes) this.#finishField();
      }
    }
    return at;
  }

  /** The number of bytes to read of the current field. */
  get #fieldBytes(): number {
    if (this.#field === 'SESSION') return LONG_BYTES + INT_BYTES;
    if (this.#field === 'LIST') return LONG_BYTES + INT_BYTES;
    if (this.#field === 'SCHEME_LENGTH') return INT_BYTES + INT_BYTES;
    if (this.#field === 'PATH') return 1;
    if (this.#field === 'SIGNATURE') return INT_BYTES + SNAPSHOT_SIGNATURE.length;
    return INT_BYTES;
  }

  #finishField(): void {
    const part = this.#part.splice(0);
    const int = part.slice(-INT_BYTES).reduce((value, byte) => (value << 8) | byte, 0);
    switch (this.#field) {
      case 'SESSION_COUNT':
        this.#left = notNegative(int);
        return this.#next(this.#left > 0 ? 'SESSION' : 'LIST_COUNT');
      case 'SESSION':
        return this.#next(--this.#left > 0 ? 'SESSION' : 'LIST_COUNT');
      case 'LIST_COUNT':
        this.#left = notNegative(int);
        return this.#next(this.#left > 0 ? 'LIST' : 'PATH_LENGTH');
      case 'LIST':
        this.#left--;
        this.#aclsLeft = Math.max(0, int);
        return this.#nextAcl();
      case 'SCHEME_LENGTH':
        return this.#next('ID_LENGTH', notNegative(int));
      case 'ID_LENGTH':
        this.#toSkip = notNegative(int);
        this.#aclsLeft--;
        return this.#nextAcl();
      case 'PATH_LENGTH':
        this.#pathLength = notNegative(int);
        return this.#next(this.#pathLength === 0 ? 'DATA_LENGTH' : 'PATH');
      case 'PATH':
        // The only path of length 1 is "/", which marks the end.
        if (this.#pathLength === 1) return this.#next('SIGNATURE');
        return this.#next('DATA_LENGTH', this.#pathLength - 1);
      case 'DATA_LENGTH':
        return this.#next('PATH_LENGTH', Math.max(0, notBelow(int, -1)) + LONG_BYTES + STAT_BYTES);
      case 'SIGNATURE':
        if (String.fromCharCode(...part.slice(INT_BYTES)) !== SNAPSHOT_SIGNATURE)
          throw new ProtocolError('BAD_VALUE', `a snapshot does not end with "${SNAPSHOT_SIGNATURE}"`);
        return this.#next('END');
      default:
        return;
    }
  }

  #nextAcl(): void {
    if (this.#aclsLeft > 0) this.#field = 'SCHEME_LENGTH';
    else this.#field = this.#left > 0 ? 'LIST' : 'PATH_LENGTH';
  }

  #next(field: Field, toSkip = 0): void {
    this.#field = field;
    this.#toSkip = toSkip;
  }
}

function notNegative(length: number): number {
  return notBelow(length, 0);
}

function notBelow(length: number, least: number): number {
  if (length < least) throw new ProtocolError('NEGATIVE_LENGTH', `a length in a snapshot is ${length}`);
  return length;
}
