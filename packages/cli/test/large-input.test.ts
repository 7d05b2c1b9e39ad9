import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough, Readable, Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { listen } from '@quorate/node';
import { Backlog } from '@quorate/ports/internal';
import { Ensemble } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { heapToParse, readExport, readSmallFile, SMALL_FILE_BYTES_MAX } from '../src/given-file.js';
import { shell } from '../src/shell.js';
import { LINE_LENGTH_MAX, linesOf } from '../src/shell-lines.js';
import { WORDS_MAX, wordsOf } from '../src/shell-words.js';
import { exportTree } from '../src/subtrees.js';

const MIB = 2 ** 20;

function streamOf(...chunks: (string | Buffer)[]): Readable {
  return Readable.from(
    chunks.map((chunk) => Buffer.from(chunk)),
    { objectMode: false },
  );
}

test('a script goes on after a line that is too long, and its history keeps only the start of a line', async () => {
  await using ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 2_000 });
  await using server = await listen(ensemble, { host: '127.0.0.1', port: 0 });
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const stdin = streamOf('create /a ', 'x'.repeat(LINE_LENGTH_MAX), `\r\ncreate /b ${'y'.repeat(10_000)}\rhistory`);
  const output = Promise.all([text(stdout), text(stderr)]);
  expect(await shell([`127.0.0.1:${server.port}`], { stdin, stdout, stderr, stop: new AbortController().signal })).toBe(2);
  stdout.end();
  stderr.end();
  const [shown, errors] = await output;
  expect(errors).toContain(`a line must have at most ${LINE_LENGTH_MAX} characters`);
  expect(shown).toMatch(/\n0 - create \/b y{4086} …\n/);
});

test('a script that a signal has stopped does not count as done', async () => {
  await using ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 2_000 });
  await using server = await listen(ensemble, { host: '127.0.0.1', port: 0 });
  const stop = new AbortController();
  const [stdout, stderr] = [new PassThrough().once('data', () => stop.abort()), new PassThrough()];
  const stdin = streamOf('create /a\ncreate /b\ncreate /c\n');
  expect(await shell([`127.0.0.1:${server.port}`], { stdin, stdout, stderr, stop: stop.signal })).toBe(1);
  expect(await text(stderr.end())).toContain('a signal has stopped the script');
});

test('an export waits for its output, and fails if that does or if the memory is full', async () => {
  await using ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 2_000 });
  await using server = await listen(ensemble, { host: '127.0.0.1', port: 0 });
  const client = await ensemble.connect();
  for (const path of ['/a', '/a/b', '/a/c']) await client.create(path, 'x'.repeat(100_000));
  const exportTo = (stdout: Writable) =>
    exportTree([`127.0.0.1:${server.port}`, '/a'], {
      stdin: streamOf(),
      stdout,
      stderr: new PassThrough(),
      stop: new AbortController().signal,
    });
  const buffered: number[] = [];
  const slow: Writable = new Writable({
    write: (_chunk, _encoding, done) => setImmediate(() => buffered.push(slow.writableLength) && done()),
  });
  expect(await exportTo(slow)).toBe(0);
  expect(buffered.map((bytes) => Math.round(bytes / 100_000))).toEqual([1, 1, 1, 0]);
  const full = new Writable({ write: (_chunk, _encoding, done) => done(new Error('ENOSPC')) }).on('error', () => {});
  await expect(exportTo(full)).rejects.toThrow('the export is incomplete: ENOSPC');
  const isFull = vi.spyOn(Backlog.prototype, 'isFull').mockImplementation(function (this: Backlog) {
    return this.bytes > 300_000 + 3 * 150;
  });
  onTestFinished(() => isFull.mockRestore());
  await expect(exportTo(slow)).rejects.toThrow('/a is too large for the memory');
});

test('the reader of a script keeps little of an endless line, and joins a character that chunks divide', async () => {
  const euro = Buffer.from('€');
  const lengths: number[] = [];
  for await (const line of linesOf(streamOf(...Array(8).fill('x'.repeat(MIB)), '\n', euro.subarray(0, 1), euro.subarray(1))))
    lengths.push(line.length);
  expect(lengths).toEqual([5 * MIB, 1]);
});

test('a line has limits on its characters and its words', () => {
  expect(wordsOf(`"${'x'.repeat(LINE_LENGTH_MAX - 2)}"`)[0]).toHaveLength(LINE_LENGTH_MAX - 2);
  expect(() => wordsOf('x'.repeat(LINE_LENGTH_MAX + 1))).toThrow('characters');
  expect(wordsOf('😀 '.repeat(WORDS_MAX))).toEqual(Array(WORDS_MAX).fill('😀'));
  expect(() => wordsOf('x '.repeat(WORDS_MAX + 1))).toThrow('in quotes');
});

test('an export is refused if the heap or the container is too small, and the advised heap takes it', async () => {
  const json = JSON.stringify({ format: 1, znodes: [{ path: '/', text: 'y'.repeat(2 * MIB) }] });
  const read = (heapMib: number, containerMib = Infinity) =>
    readExport(streamOf(json), 'tree.json', { heapBytes: heapMib * MIB, containerBytes: containerMib * MIB });
  await expect(read(28)).rejects.toThrow(/^tree.json has 3 MiB.*--max-old-space-size=43,/);
  await expect(read(29, 6)).rejects.toThrow('larger container');
  expect((await read(29, 7)).length).toBe(json.length);
});

test('the estimate for an export knows wide characters, and tells brackets from text', () => {
  const timesOf = (json: string): number => Math.round(heapToParse(Buffer.from(json)) / json.length);
  expect(timesOf(JSON.stringify(['"[{'.repeat(1_000)]))).toBe(2);
  expect(timesOf(JSON.stringify(['€', 'x'.repeat(9_000)]))).toBe(3);
  expect(timesOf(JSON.stringify([`€${'x'.repeat(9_000)}`]))).toBe(4);
  expect(timesOf(JSON.stringify(Array(1_000).fill({})))).toBe(25);
});

test('a file that is far too large for a key or a configuration is not read', () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'key.pem');
  writeFileSync(file, '');
  truncateSync(file, SMALL_FILE_BYTES_MAX);
  expect(readSmallFile(file).length).toBe(SMALL_FILE_BYTES_MAX);
  truncateSync(file, SMALL_FILE_BYTES_MAX + 1);
  expect(() => readSmallFile(file)).toThrow('check its name');
});
