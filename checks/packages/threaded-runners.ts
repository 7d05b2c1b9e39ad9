/** Runs tests with durable servers in runners that give each test file a worker thread. */
import assert from 'node:assert/strict';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { run } from '../../scripts/run.ts';

const FILES = 6;

const TEST = `
import assert from 'node:assert/strict';
import { mkdtempSync } from 'node:fs';
import { connect, startServer } from 'quorate/node';

async function useServer() {
  const server = await startServer({ dataDir: mkdtempSync(import.meta.dirname + '/data-'), autocreate: true, client: { port: 0 } });
  await server.ready();
  const client = await connect(server.clientAddress);
  for (let n = 0; n < 20; n++) await client.create('/' + n, 'blue');
  assert.equal(String((await client.getData('/19')).data), 'blue');
  await client.close();
  await server.close();
}

test('three servers store their znodes', async (context) => {
  await Promise.all([useServer(), useServer(), useServer()]);
  context.pass?.();
});
`;

/** Only the time limits differ from the defaults, because other checks share the computer. */
const RUNNERS = {
  AVA: { preamble: "import test from 'ava';", command: ['ava', '--timeout=2m'] },
  Vitest: { preamble: "import { test } from 'vitest';", command: ['vitest', 'run', '--pool=threads', '--testTimeout=120000'] },
};

export async function tryThreadedRunner(project: string, name: keyof typeof RUNNERS): Promise<void> {
  const { preamble, command } = RUNNERS[name];
  const folder = basename(mkdtempSync(join(project, 'threads-')));
  const files = Array.from({ length: FILES }, (_, index) => `${folder}/${index}.test.mjs`);
  for (const file of files) writeFileSync(join(project, file), preamble + TEST);
  const output = await run(project, 'npx', '--no-install', ...command, ...files);
  assert.match(output, new RegExp(`${FILES} (tests )?passed`));
  // Node warns like this if a worker closes a file that another one has opened.
  assert.doesNotMatch(output, /File descriptor \d+/);
}
