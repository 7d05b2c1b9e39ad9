import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inTemporaryFolder } from '../../harness/bundle.ts';
import { compare, runsOfSeeds } from './comparison.ts';
import { copyCommit, copyWorkingTree } from './copies.ts';
import { Recording } from './recording.ts';
import { Side } from './side.ts';

function recorded(value: unknown, failure?: string) {
  const recording = new Recording(undefined);
  recording.add('Peer', 1, 'step', value);
  return recording.end(failure);
}

test('a digest ignores the order of fields, and undefined fields', () => {
  const values = [0, 0.5, 2 ** 32, '0', [1, 2], [2, 1], { a: 1, b: 2 }, { a: 2, b: 1 }, Uint8Array.of(1), Uint8Array.of(2)];
  expect(new Set(values.map((value) => recorded(value).digest)).size).toBe(values.length);
  expect(recorded({ a: 1, b: 2 })).toEqual(recorded({ b: 2, a: 1, c: undefined }));
});

test.for([
  ['no peer has made a step', new Recording(undefined).end(undefined)],
  ['the run fails', recorded(1, 'broken')],
] as const)('equal sides do not pass if %s', async ([reason, run]) => {
  const outcome = await compare([{ title: 'seed 1', recorded: [run, run], replay: async () => [run, run] }]);
  expect(outcome).toEqual({ holds: false, report: expect.stringContaining(reason) });
});

test('an unknown commit is refused', async () => {
  await expect(inTemporaryFolder(async (folder) => copyCommit('no-such-commit', join(folder, 'copy')))).rejects.toThrow('git cannot read');
});

test.skipIf(process.platform === 'win32')('a changed effect of a peer, and a further call of a replica, are found', () =>
  inTemporaryFolder(async (folder) => {
    const sideOf = (name: string): Side => {
      copyWorkingTree(undefined, join(folder, name));
      return new Side({ name, copy: join(folder, name) });
    };
    const [original, changed] = [sideOf('original'), sideOf('changed')];
    const insert = (file: string, after: RegExp, statement: string): void => {
      const path = join(folder, 'changed/packages/zab/src', file);
      const source = readFileSync(path, 'utf8');
      expect(source).toMatch(after);
      writeFileSync(path, source.replace(after, `$& ${statement}`));
    };
    const reportOf = async (name: string) => (await compare(runsOfSeeds([original, changed], { name, from: 1, count: 1 }))).report;

    // Neither change alters the course of a run.
    insert('peer.ts', /case 'start':/, "this.effects.push({ type: 'cancelTimer', name: 'mend' });");
    insert('driver/replica.ts', /^ {2}constructor\(options.*/m, 'if (options.sid === 2) options.clock.wallNow();');
    try {
      expect(await reportOf('random-inputs')).toMatch(/seed 1: event 1 differs.*working tree: Peer 2 step .*cancelTimer/s);
      expect(await reportOf('graphs/3')).toMatch(/seed 1: event \d+ differs.*both: +Replica 1.*working tree: Replica 2 clock.wallNow/s);
      await expect(reportOf('unknown')).rejects.toThrow('no such campaign');
      await changed.stop();
      await expect(reportOf('graphs/3')).rejects.toThrow('changed cannot play graphs/3, seed 1: the process has exited');
    } finally {
      await Promise.all([original.stop(), changed.stop()]);
    }
  }),
);

test.skipIf(process.platform === 'win32')('the tests of Zab are recorded too', () =>
  inTemporaryFolder(async (folder) => {
    const copy = join(folder, 'copy');
    copyWorkingTree(undefined, copy);
    const tests = await new Side({ name: 'copy', copy }).recordTests({ file: 'packages/zab/test/latecomers.test.ts', title: '', index: 0 });
    expect([...tests.values()].filter(({ steps }) => steps > 0)).not.toEqual([]);
  }),
);
