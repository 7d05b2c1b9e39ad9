/** Starts Apache's server and `quorate serve` on the same zoo.cfg, whose `dataDir` is missing. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { apacheCommand, JVM } from '../../harness/apache.ts';
import { bundle } from '../../harness/bundle.ts';
import { PROGRAM } from '../../harness/quorate.ts';
import { choosePlaces, clientLines, type Place, ServerProcess } from '../../harness/server-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-missing-'));
afterAll(() => rmSync(folder, { recursive: true }));

let program: string;
beforeAll(async () => {
  program = await bundle(PROGRAM, { folder });
});

/** The settings of ZooKeeper's `zoo_sample.cfg`, but for the port and the directory. */
const SAMPLE = ['tickTime=2000', 'initLimit=10', 'syncLimit=5', 'admin.enableServer=false'];

const OFF = '-Dzookeeper.datadir.autocreate=false';

async function outcomeOf(lines: readonly string[], commandOf: (file: string) => string[], env = {}) {
  const home = mkdtempSync(join(folder, 'server-'));
  const [place] = (await choosePlaces(1, home)) as [Place];
  const [file, dataDir] = [join(home, 'zoo.cfg'), join(home, 'not/yet')];
  writeFileSync(file, [`dataDir=${dataDir}`, ...SAMPLE, ...clientLines(place), ...lines].join('\n'));
  const server = new ServerProcess(place, commandOf(file), { env: { ...process.env, ...env } });
  const serves = await server.start().then(
    () => true,
    () => false,
  );
  await server.kill();
  return { serves, isCreated: existsSync(dataDir), log: server.log };
}

const ours = (file: string): string[] => [process.execPath, program, 'serve', file];

test.each<[string[], string[], boolean]>([
  [[], [], true],
  [['datadir.autocreate=false'], [], false],
  [[], [OFF], false],
  [['datadir.autocreate=true'], [OFF], true],
])('with the lines %j and the flags %j, both serve: %s', async (lines, flags, serves) => {
  const found = await Promise.all([
    outcomeOf(lines, (file) => apacheCommand(file, [...JVM, ...flags])),
    outcomeOf(lines, ours, { SERVER_JVMFLAGS: flags.join(' ') }),
  ]);
  const expected = { serves, isCreated: serves };
  expect(found).toMatchObject([
    expected,
    { ...expected, log: expect.stringMatching(serves ? /has been created/ : /there is no directory/) },
  ]);
});

test("zkServer.sh's variable switches the creation off", async () => {
  expect(await outcomeOf([], ours, { ZOO_DATADIR_AUTOCREATE_DISABLE: '1' })).toMatchObject({ serves: false, isCreated: false });
});
