/**
 * Reads a log from its znodes, and gives each entry to the machine once and in order. It keeps its
 * position from one session to the next.
 */
import { pause, unless } from '@quorate/client/internal';
import type { Stat } from '@quorate/protocol';
import { MachineError } from '../core/machine-error.js';
import type { LogHandler } from '../core/ordered-log.js';
import { entriesOf, type Head, type Position, type StoredSnapshot } from '../core/znode-layout.js';
import { mustRestore, weightOf } from '../core/znode-rules.js';
import type { Access } from './requests.js';

/** The number of znodes that are asked for at once. */
const READS_MAX = 32;

/** The size of unapplied entries above which reading waits. */
const BACKLOG_BYTES_MAX = 8 * 1024 * 1024;

const BEGINNING: Position = { segment: 0, entry: 0 };

interface Znode {
  readonly data: Uint8Array;
  readonly stat: Stat;
}

/** The txn that has created a znode. Servers that have gone back may use its zxid again. */
type Creation = Pick<Stat, 'czxid' | 'ctime'>;

export class LogReader {
  readonly #handler: LogHandler;
  /** Undefined until the log has been found. */
  #position: Position | undefined;
  /** The number of entries that the current segment is known to have. */
  #known = 0;
  /** The last entry that was delivered, unless a snapshot has followed. */
  #last: { readonly position: Position; readonly stat: Stat } | undefined;
  /** The txn that began the open segment, as of `head`. */
  #opening: Creation | undefined;
  /** The reads that were sent behind appends, by the number of their entry in this segment. */
  readonly #early = new Map<number, Promise<Znode | undefined>>();
  /** The head as it was last read. */
  head: Head | undefined;
  /** The weight of the entries that were read from the current segment. */
  weight = 0;

  constructor(handler: LogHandler) {
    this.#handler = handler;
  }

  get position(): Position {
    return this.#position ?? BEGINNING;
  }

  /** True if the current segment was the open one when the head was last read. */
  get isInOpenSegment(): boolean {
    return this.#position !== undefined && this.#position.segment === this.head?.generation;
  }

  get hasUnread(): boolean {
    return this.position.entry < this.#known;
  }

  /** Notes that a znode was created. Returns true if it is an entry of the current segment. */
  onCreated({ layout }: Access, path: string): boolean {
    const entry = this.head && layout.entryAt(path, this.head.id, this.position.segment);
    if (entry !== undefined) this.#known = Math.max(this.#known, entry + 1);
    return entry !== undefined;
  }

  /**
   * Asks for the entry that an append is likely to create, so that it comes with the reply. The
   * server answers in order.
   *
   * @param before the number of this replica's earlier appends that have no reply yet.
   */
  readAhead(access: Access, before: number): void {
    const entry = Math.max(this.#known, this.position.entry) + before;
    if (this.#early.size >= READS_MAX) return;
    const path = access.layout.entry((this.head as Head).id, { segment: this.position.segment, entry });
    this.#early.set(entry, readOne(access, path));
  }

  /**
   * Delivers at least everything that the server has now. The first request is sent at once.
   *
   * @throws MachineError if the znodes are damaged or foreign, or any error of a read.
   */
  async catchUp(access: Access): Promise<void> {
    for (let missing: string | undefined; ; ) {
      const before = this.head?.generation;
      const { head, entries } = await this.#look(access);
      // Replicas delete znodes only after the generation has changed.
      if (missing !== undefined && head.generation === before) throw damage(access, `${missing} is missing`);
      if (head.snapshot !== undefined && mustRestore(head, this.#position)) {
        missing = await this.#restore(access, head.generation, head.snapshot);
        continue;
      }
      this.#position ??= BEGINNING;
      const { segment, entry } = this.#position;
      if ((entries ?? entry) < entry) throw damage(access, 'the log is shorter than it was');
      this.#known = Math.max(this.#known, entries ?? 0);
      missing = entries === undefined ? access.layout.segment(head.id, segment) : await this.readKnown(access);
      if (missing !== undefined) continue;
      if (segment === head.generation) return;
      this.#moveTo({ segment: segment + 1, entry: 0 });
    }
  }

  /**
   * Delivers the entries that are known to exist now.
   *
   * @returns the path of an entry that has gone; undefined if all were read.
   */
  async readKnown(access: Access): Promise<string | undefined> {
    const { client, layout, signal } = access;
    const { id } = this.head as Head;
    for (const end = this.#known; this.position.entry < end; ) {
      while (this.#handler.backlogBytes > BACKLOG_BYTES_MAX) await pause(client.clock, 1, { signal });
      const { segment, entry } = this.position;
      const paths = nextOf(entry, end).map((number) => layout.entry(id, { segment, entry: number }));
      for (const [at, read] of paths.map((path, at) => this.#read(access, path, entry + at)).entries()) {
        const znode = await read;
        signal.throwIfAborted();
        if (znode === undefined) return paths[at];
        this.#deliver(znode);
      }
    }
    return undefined;
  }

  /**
   * Checks that the log still has the last entry that was delivered, and the segment that was open.
   * On each new connection, the servers may have been restored from a backup, and have another
   * history.
   *
   * @throws MachineError if it has not.
   */
  async checkHistory(access: Access): Promise<void> {
    const { client, layout, once } = access;
    const { head, position } = this;
    const last = this.#last;
    // Entries that were only announced may be lost without harm.
    this.#known = position.entry;
    this.#early.clear();
    if (head === undefined) return;
    const landmarks = [{ segment: head.generation, path: layout.segment(head.id, head.generation), creation: this.#opening as Creation }];
    if (last !== undefined)
      landmarks.push({ segment: last.position.segment, path: layout.entry(head.id, last.position), creation: last.stat });
    const stats = await Promise.all(landmarks.map(({ path }) => client.exists(path, once)));
    const { generation } = (await this.#look(access)).head;
    for (const [at, { segment, creation }] of landmarks.entries()) {
      const now = stats[at];
      // Only the last two segments are kept. A missing name there may soon be given to other data.
      if (now === undefined && segment >= generation - 1) throw damage(access, 'the log is shorter than it was');
      if (now !== undefined && (now.czxid !== creation.czxid || now.ctime !== creation.ctime))
        throw damage(access, 'the log has another history');
    }
  }

  /** Reads the head, and then the number of entries in the current segment. */
  async #look(access: Access): Promise<{ readonly head: Head; readonly entries: number | undefined }> {
    const { layout, signal } = access;
    const known = this.head;
    const paths = known === undefined ? [layout.head] : [layout.head, layout.segment(known.id, this.position.segment)];
    const [znode, segment] = await Promise.all(readAll(access, paths));
    signal.throwIfAborted();
    if (znode === undefined) throw damage(access, `${layout.head} is missing`);
    const head = layout.decodeHead(znode.data, znode.stat);
    if (known !== undefined && head.id !== known.id) throw damage(access, 'the machine was deleted and created again');
    if (known !== undefined && head.generation < known.generation) throw damage(access, 'the log is shorter than it was');
    this.head = head;
    this.#opening = { czxid: znode.stat.mzxid, ctime: znode.stat.mtime };
    return known === undefined ? this.#look(access) : { head, entries: segment && entriesOf(segment.stat) };
  }

  /** Returns the path of a piece that has gone; undefined if the snapshot was restored. */
  async #restore(access: Access, generation: number, snapshot: StoredSnapshot): Promise<string | undefined> {
    const pieces: Uint8Array[] = [];
    while (pieces.length < snapshot.pieces) {
      const paths = nextOf(pieces.length, snapshot.pieces).map((index) => access.layout.piece(snapshot.name, index));
      const znodes = await Promise.all(readAll(access, paths));
      access.signal.throwIfAborted();
      for (const [at, znode] of znodes.entries()) {
        if (znode === undefined) return paths[at];
        if (znode.stat.version !== 0) throw damage(access, `${paths[at]} was changed`);
        pieces.push(znode.data);
      }
    }
    this.#moveTo({ segment: generation - 1, entry: snapshot.entries });
    this.#last = undefined;
    this.#handler.restore(pieces);
    return undefined;
  }

  /** Reads an entry that is known to exist. An early read may have come before it. */
  #read(access: Access, path: string, entry: number): Promise<Znode | undefined> {
    const read = this.#early.get(entry)?.then((znode) => znode ?? readOne(access, path)) ?? readOne(access, path);
    this.#early.delete(entry);
    read.catch(() => {});
    return read;
  }

  #deliver({ data, stat }: Znode): void {
    const { position } = this;
    this.#early.delete(position.entry);
    this.#last = { position, stat };
    this.#position = { segment: position.segment, entry: position.entry + 1 };
    this.weight += weightOf(data);
    this.#handler.deliver(data, stat.ctime);
  }

  #moveTo(position: Position): void {
    this.#position = position;
    this.#known = this.weight = 0;
    this.#early.clear();
  }
}

/** Returns the numbers from `first` on that are read together. */
function nextOf(first: number, end: number): number[] {
  return Array.from({ length: Math.min(READS_MAX, end - first) }, (_, at) => first + at);
}

/** Sends a read for each path, in order. */
function readAll(access: Access, paths: readonly string[]): Promise<Znode | undefined>[] {
  return paths.map((path) => readOne(access, path));
}

/** Resolves with undefined if there is no such znode. A caller may abandon the promise. */
function readOne({ client, once }: Access, path: string): Promise<Znode | undefined> {
  const read = unless('NO_NODE', client.getData(path, once));
  read.catch(() => {});
  return read;
}

function damage({ layout, replica }: Access, fact: string): MachineError {
  const causes = 'Somebody has changed its znodes, or the servers have lost data';
  return new MachineError('FAILED', `replica ${replica} of the machine at ${layout.root} has stopped: ${fact}. ${causes}`);
}
