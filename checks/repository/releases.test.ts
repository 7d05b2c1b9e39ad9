// Tests compatibility with every release: its stores open intact, its programs print the same, and
// its names and options still exist. `checks/repository/releases/write-release.ts` adds a release.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { connect, startServer } from '@quorate/node';
import { afterAll, describe, expect, test } from 'vitest';
import { freePorts } from '../harness/free-ports.ts';
import { contentOf } from './releases/content.ts';
import { helpOf } from './releases/help.ts';
import { restoreStore } from './releases/shrunk-store.ts';

const root = resolve(import.meta.dirname, '../..');
const place = mkdtempSync(join(tmpdir(), 'releases-'));
afterAll(() => rmSync(place, { recursive: true }));

const fromSource = ['--import', './scripts/from-source.mjs'];
const releases = readdirSync(join(root, 'checks/repository/releases'), { withFileTypes: true }).filter((entry) => entry.isDirectory());

describe.each(releases.map(({ name }) => name))('compatibility with %s', (release) => {
  const folder = join(root, 'checks/repository/releases', release);

  test('stores open whole, with the sessions that were alive', async () => {
    const sids = [1, 2, 3];
    const ports = [...(await freePorts(2 * sids.length))];
    const servers = sids.map((sid) => ({ sid, host: '127.0.0.1', quorumPort: ports.pop() as number, electionPort: ports.pop() as number }));
    const running = await Promise.all(
      sids.map((sid) => {
        const dataDir = join(place, release, String(sid));
        restoreStore(join(folder, 'stores', String(sid)), dataDir);
        return startServer({ sid, servers, dataDir, client: { port: 0 }, tickTimeMs: 200 });
      }),
    );
    await Promise.all(running.map((server) => server.ready()));
    const client = await connect(running.map(({ clientAddress }) => clientAddress).join());
    await client.addAuth('digest', 'ann:secret');
    expect(await contentOf(client)).toEqual(JSON.parse(readFileSync(join(folder, 'stores/content.json'), 'utf8')));
    const { stat } = await client.getData('/sessions/living');
    expect(stat.ephemeralOwner).not.toBe(0n);
    await client.close();
    await Promise.all(running.map((server) => server.close()));
  });

  test('programs print what they printed', () => {
    const programs = join(folder, 'programs');
    const { stdout, stderr } = spawnSync(process.execPath, [...fromSource, join(root, 'checks/repository/run-programs.ts'), programs], {
      cwd: root,
      encoding: 'utf8',
    });
    const expected = readdirSync(programs)
      .sort()
      .flatMap((name) => {
        const shown = readFileSync(join(programs, name), 'utf8').matchAll(/\/\/ → (.*)$/gm);
        return [`=== ${name}`, ...[...shown].map(([, line]) => line)];
      });
    expect(stderr).toBe('');
    expect(stdout.trimEnd().split('\n')).toEqual(expected);
  });

  test('names are exported', async () => {
    const names = readdirSync(join(folder, 'names')).filter((name) => name.endsWith('.ts'));
    for (const name of names) {
      const exported = await import(join(folder, 'names', name));
      const missing = Object.keys(exported).filter((key) => exported[key] === undefined);
      expect(missing, name).toEqual([]);
    }
  });

  test('options of the command line are known', async () => {
    const known: Record<string, string[]> = JSON.parse(readFileSync(join(folder, 'names/command-line.json'), 'utf8'));
    for (const [command, options] of Object.entries(known)) {
      const help = await helpOf(command);
      const missing = options.filter((option) => !new RegExp(`${option}(?![\\w-])`).test(help));
      expect(missing, command).toEqual([]);
    }
  });
});
