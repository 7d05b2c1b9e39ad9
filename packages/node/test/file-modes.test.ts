/** The other users of a computer cannot read the files with data, but the group can. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { exportApache, joinEnsemble, type Logger, startServer } from '../src/index.js';

describe.runIf(IS_POSIX)('under the usual umask', () => {
  let root: string;
  let umask: number;
  beforeEach(() => {
    umask = process.umask(0o022);
    root = fs.mkdtempSync(join(tmpdir(), 'quorate-modes-'));
  });
  afterEach(() => {
    process.umask(umask);
    vi.restoreAllMocks();
    syncBuiltinESMExports();
    fs.rmSync(root, { recursive: true });
  });

  const modeOf = (path: string): string => (fs.statSync(path).mode & 0o777).toString(8);
  const filesIn = (directory: string): readonly string[] =>
    (fs.readdirSync(directory, { recursive: true }) as string[])
      .map((name) => join(directory, name))
      .filter((path) => fs.statSync(path).isFile() && !path.endsWith('.gitignore'));
  const modesIn = (directory: string): readonly string[] => [...new Set(filesIn(directory).map(modeOf))];
  const openToAll = (directory: string): void => {
    for (const path of filesIn(directory)) fs.chmodSync(path, 0o644);
  };

  async function runServer(dataDir: string, logger?: Logger): Promise<void> {
    await using server = await startServer({ dataDir, autocreate: true, client: false, logger });
    await server.ready();
  }

  test('a store and its export are closed to others', async () => {
    const [dataDir, directory] = [join(root, 'data'), join(root, 'export')];
    await runServer(dataDir);
    await exportApache({ dataDir, directory });
    expect([modesIn(dataDir), modesIn(directory)]).toEqual([['640'], ['640']]);
  });

  test('a start closes the files of its store, and no others', async () => {
    await runServer(root);
    openToAll(root);
    fs.writeFileSync(join(root, 'myid'), '1');
    fs.chmodSync(root, 0o755);
    await runServer(root);
    expect(filesIn(root).filter((path) => modeOf(path) !== '640')).toEqual([join(root, 'myid')]);
    expect(modeOf(root)).toBe('755');
  });

  test('a start logs a chmod that fails, and goes on', async () => {
    await runServer(root);
    openToAll(root);
    vi.spyOn(fs, 'chmodSync').mockImplementation(() => {
      throw new Error('EPERM');
    });
    syncBuiltinESMExports();
    const logger = { info() {}, warn: vi.fn(), error() {} };
    await runServer(root, logger);
    expect(logger.warn.mock.calls.filter(([, text]) => /may read the data.*EPERM.*chmod -R o=/.test(text))).toHaveLength(1);
  });

  test('an instance closes its files, and the stores that it has set aside', async () => {
    const listen = `127.0.0.1:${(await freePorts(1))[0]}`;
    const run = async () => (await joinEnsemble({ name: 'shop', dataDir: root, listen, members: [listen], founders: 1 })).member.close();
    await run();
    expect(modesIn(root)).toEqual(['640']);
    openToAll(root);
    fs.mkdirSync(join(root, 'outdated-store-1'));
    await run();
    expect([modesIn(root), modeOf(join(root, 'outdated-store-1'))]).toEqual([['640'], '750']);
  });

  test('without a umask, others can write nowhere, and the group can', async () => {
    process.umask(0);
    const dataDir = join(root, 'data');
    await runServer(dataDir);
    expect([modeOf(dataDir), modesIn(dataDir)]).toEqual(['775', ['660']]);
  });
});
