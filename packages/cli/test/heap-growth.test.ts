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

test('the heap grows less in a container below 512 MiB, unless the growth is given', () =>
  inTemporaryFolder(async (folder) => {
    const program = await bundle(PROGRAM, { folder });
    const [less, raised] = ['--heap-growing-percent=100', '--heap-growing-percent=300'];
    const servingIn = (mib: number, ...flags: string[]) =>
      tagOf(...flags, `--import=data:text/javascript,process.constrainedMemory=()=>${mib * 2 ** 20}`, program, 'serve', '--help');
    expect(servingIn(511)).toBe(tagOf(less, program, 'version'));
    expect(servingIn(512)).toBe(tagOf(raised, program, 'version'));
    expect(servingIn(511, raised)).toBe(servingIn(512));
  }));
