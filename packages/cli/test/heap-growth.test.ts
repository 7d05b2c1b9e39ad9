import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { bundle, inTemporaryFolder } from '../../../checks/harness/bundle.ts';
import { PROGRAM } from '../../../checks/harness/quorate.ts';

/** Prints a number at exit that depends on V8's flags. */
const PRINT_TAG = `data:text/javascript,import v8 from 'node:v8'; process.on('exit', () => console.log(v8.cachedDataVersionTag()))`;

function tagOf(...args: string[]): string | undefined {
  const output = execFileSync(process.execPath, ['--import', PRINT_TAG, ...args], { encoding: 'utf8' });
  return output.trim().split('\n').at(-1);
}

test('only `serve` raises the growth of the heap, unless it is given', () =>
  inTemporaryFolder(async (folder) => {
    const program = await bundle(PROGRAM, { folder });
    const [raised, given] = ['--heap-growing-percent=300', '--heap-growing-percent=50'];
    expect(tagOf(program, 'serve', '--help')).toBe(tagOf(raised, program, 'version'));
    expect(tagOf(program, 'serve', '--help')).not.toBe(tagOf(program, 'version'));
    expect(tagOf(given, program, 'serve', '--help')).toBe(tagOf(given, program, 'version'));
  }));
