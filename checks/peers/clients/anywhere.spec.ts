/** The example `anywhere` prints the same with every kind of connection string. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { startOn } from './apache-server.ts';
import { ServedEnsemble } from './served-ensemble.ts';

const PRINTED = `the colour was blue, then green, then gone
10 went through the door, 1 at a time; the tokens ascend
1 order; the second one was refused: BAD_VERSION
`;

/** Runs the example and returns its output. */
async function run(connectString: string): Promise<string> {
  const program = ['--import', './scripts/from-source.mjs', 'examples/src/anywhere.ts', connectString];
  const child = spawn(process.execPath, program, { cwd: resolve(import.meta.dirname, '../../..'), stdio: ['ignore', 'pipe', 'inherit'] });
  const [printed] = await Promise.all([text(child.stdout), once(child, 'exit')]);
  return printed;
}

test('with in-process servers', async () => {
  expect(await run('memory:3/app')).toBe(PRINTED);
});

test('with Quorate servers over TCP', async () => {
  const served = await ServedEnsemble.start();
  try {
    expect(await run(`${served.connectString}/app/deeper`)).toBe(PRINTED);
  } finally {
    await served.stop();
  }
});

test('with Apache ZooKeeper', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'quorate-anywhere-'));
  const server = await startOn(directory);
  try {
    expect(await run(`${server.address}/app`)).toBe(PRINTED);
  } finally {
    await server.stop();
    await rm(directory, { recursive: true });
  }
});
