/** Known and likely bugs of a store. A part of `npm run check storage` must find each. */
import type { Edit, Mutant } from '../../harness/mutant.ts';

const LOG = 'packages/log/src/';

function mutant(id: string, title: string, ...edits: readonly Edit[]): Mutant {
  return { id, title, origin: 'reliability: storage', level: 'zab', edits };
}

function edit(file: string, find: string, replace: string): Edit {
  return { file: `${LOG}${file}.ts`, find, replace };
}

function rule(find: string, replace: string): Edit {
  return { file: 'packages/server/src/leader/volatile-txns.ts', find, replace };
}

export const MUTANTS: readonly Mutant[] = [
  mutant(
    'append-unflushed',
    'an append completes when it is written',
    edit('lane', 'if (!this.#areVolatile(runs.length))', 'if (runs.length === 0)'),
  ),
  mutant(
    'segment-name-unflushed',
    'the directory is not flushed after a segment has been made',
    edit('spare-segment', `    yield* wait<void>((done) => disk.flushDirectory(done));\n    return`, '    return'),
  ),
  mutant(
    'snapshot-unflushed',
    'a snapshot counts before it is flushed',
    edit(
      'snapshot-file',
      `    yield* wait<void>((done) => file.flush(done));\n    yield* wait<void>((done) => disk.flushDirectory(done));`,
      '',
    ),
  ),
  mutant(
    'torn-is-damage',
    'a record behind a hole makes the hole damage, whatever had been flushed',
    edit('segment-reader', 'record !== undefined && record.durableTo > offset', 'record !== undefined'),
  ),
  mutant(
    'damage-is-torn',
    'the log ends at the first record that cannot be read',
    edit('recovery', 'if (wasSafe)', 'if (end !== undefined)'),
  ),
  mutant(
    'no-note',
    'nothing says that the last batch is safe',
    edit('segment-writer', 'if (this.#notedTo === end.offset) return;', 'if (id > 0) return;'),
  ),
  mutant(
    'short-file',
    'a file may be shorter than it was made',
    edit('recovery', 'entry.end === undefined && size < header.reserved', 'entry.end === undefined && size < 0'),
  ),
  mutant(
    'body-unchecked',
    'only the header of a record is checked',
    edit('record', ' && chainThrough(record, payloads, lastZxidIn(record)) === record.chain', ''),
  ),
  mutant(
    'chunk-unchecked',
    'the chunks of a snapshot are not checked',
    edit('snapshot-file', 'return chain === checksum;', 'return true;'),
  ),
  mutant(
    'manifest-copies-together',
    'the second copy of a manifest is touched before the first is flushed',
    edit(
      'manifest-store',
      `      yield* wait<void>((done) => file.flush(done));\n      if (known`,
      `      if (copy === this.#last) for (const each of this.#files) yield* wait<void>((done) => (each as DiskFile).flush(done));\n      if (known`,
    ),
  ),
  mutant(
    'manifest-newer-first',
    'a start writes over the newer copy first',
    edit('manifest-store', '[1 - this.#last, this.#last]', '[this.#last, 1 - this.#last]'),
  ),
  mutant(
    'believed-unflushed',
    'a start believes what a killed process has written without a flush',
    edit('log-storage', 'if (doubtful.length > 0) yield*', 'if (doubtful.length < 0) yield*'),
  ),
  mutant(
    'flushed-again',
    'a start flushes the log again and does not write it again',
    edit('segment-writer', `  yield* wait<void>((done) => file.write(start, bytes, done));\n  yield*`, '  yield*'),
  ),
  mutant(
    'manifest-flushed-again',
    'a start flushes the manifest again and does not write it again',
    edit('manifest-store', `      yield* wait<void>((done) => newest.write(0, bytes, done));\n`, ''),
  ),
  mutant(
    'superseded-counts',
    'a snapshot of its own counts although one has been installed since',
    edit('log-storage', `    if (superseded) return;\n`, ''),
    edit('log-storage', 'if (!pending.superseded) yield* this.#restructure', 'if (entry.id > 0) yield* this.#restructure'),
  ),
  mutant('pages-unfrozen', 'a snapshot shows changes that came after its start', {
    file: 'packages/tree/src/row-pages.ts',
    find: 'for (const page of this.pages) page.shared = true;',
    replace: '',
  }),
  mutant(
    'failure-forgotten',
    'after a failure later calls go on',
    edit('tasks', `    this.#failure = error;\n`, ''),
    edit('tasks', `    this.#concerned.clear();\n    this.#end();`, '    this.#concerned.clear();'),
    edit('lane', '  fail(error: Error): void {', '  fail(error: Error): void {\n    this.#working = false;'),
  ),
  mutant(
    'volatile-batch',
    'a batch stays unflushed if its first append is volatile',
    edit('lane', 'lasting === -1 || lasting >= count', 'lasting !== 0'),
  ),
  mutant('volatile-run', 'a run stays unflushed if its last txn is volatile', {
    file: 'packages/server/src/leader/leadership.ts',
    find: 'if (isLasting) this.#lastLasting = header.zxid;',
    replace: 'this.#lastLasting = isLasting ? header.zxid : makeZxid(0, 0);',
  }),
  mutant(
    'volatile-reported',
    'a record reports unflushed records before it as durable',
    edit('segment-writer', 'durableTo: this.#flushed.offset', 'durableTo: start'),
  ),
  mutant(
    'volatile-noted',
    'a note reports unflushed records as durable',
    edit('segment-writer', 'const end = this.#flushed;', 'const end = this.segment.end;'),
  ),
  mutant(
    'volatile-segment-end',
    'a segment is closed before its volatile records are flushed',
    edit('log-storage', 'yield* writer?.flush() ?? [];', ''),
  ),
  mutant(
    'volatile-below-snapshot',
    'a snapshot counts before the log below it is flushed',
    edit('log-storage', 'yield* this.#writer?.flushThrough(zxid) ?? [];', ''),
  ),
  mutant('volatile-tokens', 'an epoch continues the tokens of the last txn that it finds', {
    file: 'packages/server/src/fencing/token-spans.ts',
    find: 'tokenOf(before, last) + VOLATILE_TXNS_MAX',
    replace: 'tokenOf(before, last) + 1',
  }),
  mutant(
    'volatile-unbounded',
    'any number of txns in a row are volatile',
    rule('counterOf(zxid) % VOLATILE_TXNS_MAX === 1', 'counterOf(zxid) === 1'),
  ),
  mutant(
    'volatile-sequence',
    'a sequential ephemeral is volatile',
    rule('op.flags === CreateMode.EPHEMERAL &&', '(op.flags & CreateMode.EPHEMERAL) > 0 &&'),
  ),
  mutant('volatile-data', 'a znode with data is volatile', rule('(op.data?.length ?? 0) > 0', '(op.data?.length ?? 0) < 0')),
  mutant('volatile-part', 'a multi is volatile if one of its operations is', rule('request.ops.every(', 'request.ops.some(')),
  mutant(
    'volatile-anywhere',
    'an ephemeral below a persistent znode is volatile',
    rule('parent === undefined || isBareContainer(parent)', 'parent !== null'),
  ),
  mutant('volatile-version', 'a change of a container is volatile', rule('return op.type === OpCode.delete;', 'return true;')),
  mutant(
    'volatile-persistent',
    'a change of a persistent znode in a container is volatile',
    rule('changes.sessionOf(node.ephemeralOwner) !== 0n && ', ''),
  ),
];
