/** Flushes that are left out, come too late, or fail unnoticed. A test on real files must fail. */
import type { Mutant } from '../../harness/mutant.ts';

type Bug = readonly [id: string, title: string, test: Required<Mutant>['test'], find: string, replace: string];

const orders = (name: string) => ({ file: 'packages/log/test/flushed-orders.test.ts', name });
const log = (name: string) => ({ file: 'packages/system/test/flushed-log.test.ts', name });
const files = (name: string) => ({ file: 'packages/node/test/flushed-files.test.ts', name });
const machine = (name: string) => ({ file: 'packages/machine/test/flushed-backup.test.ts', name });

function bugsIn(file: string, ...bugs: readonly Bug[]): Mutant[] {
  return bugs.map(([id, title, test, find, replace]) => ({
    id: `flush-${id}`,
    title,
    origin: 'this code',
    test,
    edits: [{ file: `packages/${file}.ts`, find, replace }],
  }));
}

const FLUSH = 'yield* finish((done) => file.flush(done));';
const FLUSH_NAMES = 'yield* finish((done) => disk.flushDirectory(done));';

export const FLUSH_MUTANTS: readonly Mutant[] = [
  bugsIn(
    'system/src/store/ordered-file',
    [
      'rest',
      'the rest of a short write is not flushed',
      log('in threads, appends'),
      '(count) }, flushes, callback)',
      '(count) }, false, callback)',
    ],
    [
      'one-byte',
      'a single byte is not flushed',
      log('in the pool, a flush covers any'),
      'const { calls, leastWeight } = this.#owner;',
      'const { calls, leastWeight } = this.#owner;\nif (this.#unflushedBytes === 1) return queueMicrotask(() => callback(null));',
    ],
    [
      'short-note',
      'a short note is taken for a whole one',
      log('in threads, a note that'),
      'count - bytes.length === note?.bytes.length',
      'count > bytes.length',
    ],
  ),
  bugsIn(
    'system/src/store/file-call',
    [
      'busy',
      'only a write with a note is flushed',
      log('in the event loop, appends'),
      '  fs.fdatasyncSync(',
      '  if (note) fs.fdatasyncSync(',
    ],
    ['note-after-short', 'a note follows a short write', log('in the event loop, appends'), ' || count < bytes.length', ''],
    ['pool-error', 'the pool hides a failed flush', log('in the pool, appends'), 'done(failure, result)', 'done(null, result)'],
    [
      'pool-early',
      'the pool does not wait for its flush',
      log('in the pool, appends'),
      '(failure) => done(failure, result));',
      '() => {}), done(null, result);',
    ],
  ),
  bugsIn(
    'system/src/store/generated-disk-thread',
    [
      'thread-again',
      'a thread repeats a failed flush',
      log('in threads, appends'),
      'fs.fdatasyncSync(descriptor);',
      'try{fs.fdatasyncSync(descriptor)}catch{fs.fdatasyncSync(descriptor)}',
    ],
    [
      'thread-note',
      'a thread writes the note first',
      log('in threads, appends'),
      'fs.fdatasyncSync(',
      'if(note)fs.writeSync(descriptor,note.bytes,0,32,note.offset);fs.fdatasyncSync(',
    ],
  ),
  bugsIn(
    'system/src/store/disk-thread-protocol',
    [
      'full-trip',
      'a write that fills a trip is not flushed',
      log('in threads, a flush covers'),
      'length < bytes.length',
      'length === DATA_BYTES_MAX',
    ],
    ['first-trip', 'the note follows the first trip', log('in threads, the note of'), ' || length < bytes.length', ''],
  ),
  bugsIn('system/src/store/disk-calls', [
    'slow-disk',
    'a write that may not block is not flushed',
    log('in threads and the loop, appends'),
    'diskThreads.run(call,',
    'diskThreads.run(budget ? { ...call, flushes: false } : call,',
  ]),
  bugsIn(
    'system/src/store/file-disk',
    [
      'second-try',
      'a repeated write is not flushed',
      log('in the pool, a write that'),
      'this.#change(call, change,',
      'this.#change({ ...call, flushes: false }, change,',
    ],
    [
      'names-error',
      'a failed flush of the names is ignored',
      log('in the pool, the flush of the directory'),
      '!system().noDirectoryFlush',
      'system().noDirectoryFlush',
    ],
  ),
  bugsIn(
    'log/src/lane',
    ['before-epoch', 'an epoch overtakes volatile appends', orders('an epoch after'), 'yield* this.#host.flush() ?? [];', ''],
    ['no-last-note', 'a busy log ends without a note', orders('an idle'), 'if (note !== undefined) yield* note;', ''],
  ),
  bugsIn(
    'log/src/log-storage',
    [
      'lost-history',
      'a start without a history relies on an unflushed epoch',
      orders('lost both'),
      'recovered.manifest.generation > 0',
      '!recovered.manifest.historyLost',
    ],
    ['installed', "the txns after a leader's snapshot are not flushed", orders("a leader's"), "(batch, 'flushed')", "(batch, 'written')"],
    ['segment-end', 'a segment is closed unflushed', orders('the next segment'), 'yield* writer?.flush() ?? [];', ''],
    [
      'below-snapshot',
      'the log below a snapshot is not flushed',
      orders('with the log below'),
      'yield* this.#writer?.flushThrough(zxid) ?? [];',
      '',
    ],
  ),
  bugsIn(
    'log/src/segment-writer',
    ['header', 'the header of a segment is not flushed', orders('the next segment'), `${FLUSH}\n    return`, 'return'],
    ['rewrite', 'a start does not flush the last records', orders('an append'), `${FLUSH}\n  file.close`, 'file.close'],
  ),
  bugsIn(
    'log/src/manifest-store',
    ['manifest', 'only a new manifest is flushed', orders('an epoch after'), FLUSH, `if (known === undefined) ${FLUSH}`],
    ['manifest-error', 'a failed flush of a manifest is ignored', orders('a truncation'), 'file.flush(done)', 'file.flush(() => done())'],
    [
      'manifest-found',
      'a start does not flush the newer manifest',
      orders('an epoch after'),
      'newest.flush(done)',
      'newest.size(() => done())',
    ],
    [
      'manifest-waiting',
      'a change that has waited is reported early',
      orders('meet in the manifest'),
      'this.#waiting.splice(0);',
      'this.#waiting.splice(0).map(({ change, done }) => (done(), { change, done() {} }));',
    ],
    [
      'manifest-name',
      'the name of a new manifest is not flushed',
      orders('lost both'),
      'if (known === undefined) yield*',
      'if (copy < 0) yield*',
    ],
    [
      'start-names',
      'a start does not flush the names that it has found',
      orders('lost both'),
      '\n    yield* finish((done) => this.#disk.flushDirectory(done));',
      '',
    ],
  ),
  bugsIn(
    'log/src/snapshot-file',
    [
      'snapshot-end',
      'the end of a large snapshot is not flushed',
      orders('megabytes'),
      `}\n    ${FLUSH}`,
      `}\n    if (flushed === 0) ${FLUSH}`,
    ],
    [
      'snapshot-part',
      'a failed flush within a snapshot is ignored',
      orders('within a large snapshot'),
      'file.flush(done));\n      flushed',
      'file.flush(() => done()));\n      flushed',
    ],
    [
      'snapshot-again',
      'a flush is repeated on a full disk',
      orders('with the log below'),
      `}\n    ${FLUSH}`,
      '}\n    yield* withRoom(() => finish((done) => file.flush(done)), makeRoom);',
    ],
    ['snapshot-name', 'the name of a snapshot is not flushed', orders('with the log below'), `    ${FLUSH_NAMES}`, ''],
  ),
  bugsIn('log/src/spare-segment', [
    'segment-name',
    'the name of a segment is not flushed',
    orders('the next segment'),
    `    ${FLUSH_NAMES}`,
    '',
  ]),
  bugsIn('system/src/store/metered-disk', [
    'meter',
    'the meter hides a failed flush',
    log('in the event loop, the flush of a file'),
    'file.flush(timed(done))',
    'file.flush(timed(() => done()))',
  ]),
  bugsIn(
    'system/src/store/locked-directory',
    [
      'grandparent',
      'only the nearest parent is flushed',
      log('in the pool, the flush of the directory'),
      'at !== dirname(at);',
      'at === path;',
    ],
    ['parent-error', 'a full disk excuses a parent', log('in the pool, the flush of the directory'), "['EACCES',", "['ENOSPC', 'EACCES',"],
    ['directory-error', 'a failed flush of a directory is ignored', files('saves a backup'), '.code)) throw error;', '.code)) return;'],
  ),
  bugsIn(
    'system/src/store/lock/shut-out',
    ['copy', 'a copy replaces a file before it is flushed', files('shuts out'), "flush(to, 'r+')", "flush(from, 'r+')"],
    [
      'copy-names',
      'a take-over ends before its names are flushed',
      files('shuts out'),
      'await flushDirectory();',
      'files.remove(TAKEN);\nawait flushDirectory();',
    ],
  ),
  bugsIn(
    'system/src/store/save-backup',
    ['backup', 'a failed flush of a backup is ignored', files('saves a backup'), 'handle.sync()', 'handle.sync().catch(() => {})'],
    [
      'backup-name',
      'a backup does not wait for the flush of its name',
      files('saves a backup'),
      'await sync(dirname(file))',
      'sync(dirname(file)).catch(() => {})',
    ],
  ),
  bugsIn('system/src/store/notes', ['voters', 'the notes of a store are not flushed', files('imports'), 'flush: true', 'flush: false']),
  bugsIn('system/src/store/former-voters', [
    'voters-removal',
    'their removal is not flushed',
    files('is restored'),
    'await sync(',
    'if (voters.length > 1) await sync(',
  ]),
  bugsIn(
    'system/src/apache/export',
    ['export', 'exported epochs are not flushed', files('is exported'), 'flush: true', "flush: typeof data !== 'string'"],
    ['export-names', 'exported names are not flushed', files('is exported'), 'await sync(folder);', ''],
    ['export-parents', 'the parents of an export are not flushed', files('is exported'), 'syncParents(resolve(folder))', 'sync(directory)'],
  ),
  bugsIn('embedded/src/directory/next-store', [
    'next-store',
    'the move of a new store is not flushed',
    files('is restored'),
    'await sync(directory);\n}',
    '}',
  ]),
  bugsIn(
    'embedded/src/directory/recover-file',
    ['original', 'the move of the original is not flushed', files('is recovered'), '.then(() => sync(directory))', ''],
    ['original-back', 'its return is not flushed', files('resumes a recovery'), 'await sync(directory);', ''],
  ),
  bugsIn('embedded/src/host/file-server', [
    'found-store',
    'file: relies on an unflushed move',
    files('killed command'),
    'await sync(directory,',
    'await sync(dataDir,',
  ]),
  bugsIn(
    'system/src/store/disk-calls',
    [
      'identity',
      'the terms are not flushed',
      files('saves its identity'),
      "await this.promise('fsync', [descriptor]);",
      "if (!path.includes('.terms')) await this.promise('fsync', [descriptor]);",
    ],
    ['identity-short', 'a short write is taken for a whole one', files('keeps a backup'), 'at < piece.length;', 'at === 0;'],
  ),
  bugsIn(
    'embedded/src/join/instance-files',
    ['identity-names', 'a change of names is not flushed', files('sets its store aside'), 'await sync(anchor);', ''],
    [
      'identity-parents',
      'the parents of an instance are not flushed',
      files('saves its identity'),
      'await this.#directory.syncParents();',
      '',
    ],
    ['identity-found', 'a start relies on an unflushed identity', files('saves its identity'), 'await sync(path);', ''],
  ),
  bugsIn(
    'machine/src/operating/backup-file',
    [
      'machine-end',
      'a lone checksum is not flushed',
      machine('8388608'),
      'await handle.sync();\n}',
      'if (unflushedBytes > 0) await handle.sync();\n}',
    ],
    ['machine-name', 'a failed flush of the name is ignored', machine('100'), "['EPERM',", "['EIO', 'EPERM',"],
  ),
].flat();
