/** Known and likely bugs of a store. A part of `npm run check storage` must find each. */
import type { Edit, Mutant } from '../../harness/mutant.ts';
import type { PartName } from './parts.ts';

interface StoreMutant extends Mutant {
  /** The part that must find the bug. */
  readonly part: PartName;
}

const LOG = 'packages/log/src/';

function mutant(part: PartName, id: string, title: string, ...edits: readonly Edit[]): StoreMutant {
  return { part, id, title, origin: 'reliability: storage', edits };
}

function edit(file: string, find: string, replace: string): Edit {
  return { file: `${LOG}${file}.ts`, find, replace };
}

function rule(find: string, replace: string): Edit {
  return { file: 'packages/server/src/leader/volatile-txns.ts', find, replace };
}

export const MUTANTS: readonly StoreMutant[] = [
  mutant(
    'power',
    'append-unflushed',
    'an append completes when it is written',
    edit('lane', 'if (appends.every(({ isVolatile }) => isVolatile))', 'if (count > 0)'),
  ),
  mutant(
    'power',
    'segment-name-unflushed',
    'the directory is not flushed after a segment has been made',
    edit('spare-segment', `    yield* finish((done) => disk.flushDirectory(done));\n      return`, '    return'),
  ),
  mutant(
    'power',
    'snapshot-unflushed',
    'a snapshot counts before it is flushed',
    edit('snapshot-file', `    yield* finish((done) => file.flush(done));\n    yield* finish((done) => disk.flushDirectory(done));`, ''),
  ),
  mutant(
    'power',
    'torn-is-damage',
    'a record behind a hole makes the hole damage, whatever had been flushed',
    edit('segment-reader', 'record !== undefined && record.durableTo > offset', 'record !== undefined'),
  ),
  mutant(
    'rot',
    'no-note',
    'nothing says that the last batch is safe',
    edit('segment-writer', 'return this.#notedTo === this.#flushed.offset;', 'return this.#notedTo > 0;'),
  ),
  mutant(
    'rot',
    'short-file',
    'a file may be shorter than it was made',
    edit('recovery', 'entry.end === undefined && size < header.reserved', 'entry.end === undefined && size < 0'),
  ),
  mutant(
    'rot',
    'body-unchecked',
    'only the header of a record is checked',
    edit('record', ' && chainThrough(record, payloads, lastZxidIn(record)) === record.chain', ''),
  ),
  mutant(
    'power',
    'manifest-copies-together',
    'the second copy of a manifest is touched before the first is flushed',
    edit(
      'manifest-store',
      `      yield* finish((done) => file.flush(done));\n      if (known`,
      `      if (copy === this.#last) for (const each of this.#files) yield* finish((done) => (each as DiskFile).flush(done));\n      if (known`,
    ),
  ),
  mutant(
    'power',
    'manifest-newer-first',
    'a start writes over the newer copy first',
    edit('manifest-store', '[1 - this.#last, this.#last]', '[this.#last, 1 - this.#last]'),
  ),
  mutant(
    'faults',
    'flushed-again',
    'a start flushes the log again and does not write it again',
    edit('segment-writer', `  yield* finish((done) => file.write(start, handOutTo(file)(bytes), done));\n  yield*`, '  yield*'),
  ),
  mutant(
    'faults',
    'manifest-flushed-again',
    'a start flushes the manifest again and does not write it again',
    edit('manifest-store', `      yield* finish((done) => newest.write(0, handOutTo(newest)(bytes), done));\n`, ''),
  ),
  mutant(
    'faults',
    'failure-forgotten',
    'after a failure later calls go on',
    edit('tasks', `    this.#failure = error;\n`, ''),
    edit('tasks', `    this.#concerned.clear();\n    this.#end();`, '    this.#concerned.clear();'),
    edit(
      'lane',
      '  fail(error: Error): void {',
      '  fail(error: Error): void {\n    this.#wake = () => this.#host.tasks.run(this.#performOrders(), () => {});',
    ),
  ),
  mutant(
    'locks',
    'volatile-batch',
    'a batch stays unflushed if its first append is volatile',
    edit('lane', 'appends.every(', 'appends.some('),
  ),
  mutant('locks', 'volatile-run', 'a run stays unflushed if its last txn is volatile', {
    file: 'packages/server/src/leader/leadership.ts',
    find: 'if (isLasting) this.#lastLasting = header.zxid;',
    replace: 'this.#lastLasting = isLasting ? header.zxid : makeZxid(0, 0);',
  }),
  mutant(
    'locks',
    'volatile-reported',
    'a record reports unflushed records before it as durable',
    edit('segment-writer', 'durableTo: this.#flushed.offset', 'durableTo: segment.end.offset'),
  ),
  mutant(
    'locks',
    'volatile-noted',
    'a note reports unflushed records as durable',
    edit('segment-writer', 'const end = this.#flushed;', 'const end = this.segment.end;'),
    edit('segment-writer', 'this.#notedTo === this.#flushed.offset', 'this.#notedTo === this.segment.end.offset'),
  ),
  mutant(
    'locks',
    'volatile-segment-end',
    'a segment is closed before its volatile records are flushed',
    edit('log-storage', 'yield* writer?.flush() ?? [];', ''),
  ),
  mutant(
    'locks',
    'volatile-below-snapshot',
    'a snapshot counts before the log below it is flushed',
    edit('log-storage', 'yield* this.#writer?.flushThrough(zxid) ?? [];', ''),
  ),
  mutant(
    'locks',
    'volatile-unbounded',
    'any number of txns in a row are volatile',
    rule('counterOf(zxid) % VOLATILE_TXNS_MAX === 1', 'counterOf(zxid) === 1'),
  ),
  mutant(
    'locks',
    'volatile-sequence',
    'a sequential ephemeral is volatile',
    rule('op.flags === CreateMode.EPHEMERAL &&', '(op.flags & CreateMode.EPHEMERAL) > 0 &&'),
  ),
  mutant('locks', 'volatile-data', 'a znode with data is volatile', rule('(op.data?.length ?? 0) > 0', '(op.data?.length ?? 0) < 0')),
  mutant('locks', 'volatile-part', 'a multi is volatile if one of its operations is', rule('request.ops.every(', 'request.ops.some(')),
  mutant(
    'locks',
    'volatile-anywhere',
    'an ephemeral below a persistent znode is volatile',
    rule('parent === undefined || isBareContainer(parent)', 'parent !== null'),
  ),
  mutant('locks', 'volatile-version', 'a change of a container is volatile', rule('return op.type === OpCode.delete;', 'return true;')),
  mutant(
    'locks',
    'volatile-persistent',
    'a change of a persistent znode in a container is volatile',
    rule('changes.sessionOf(node.ephemeralOwner) !== 0n && ', ''),
  ),
];
