/**
 * Upgrades three processes of the last release one at a time, under writes. A second restart
 * switches `reconfigEnabled` on, and a fourth server joins. It needs the git history and npm.
 *
 *     --short          only the upgrade
 */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { connect } from '@quorate/node';
import { isZooKeeperError } from '@quorate/protocol';
import { ask } from '../../harness/ask.ts';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command } from '../../harness/command-line.ts';
import { agreement, PROGRAM, SERVE } from '../../harness/quorate.ts';
import { NEWEST_RELEASE } from '../../harness/release-table.ts';
import { releasedProgram } from '../../harness/released.ts';
import { choosePlaces, clientLines, type Place, ServerProcess, serverLine, writeZooCfg } from '../../harness/server-process.ts';
import { restoreStore } from './shrunk-store.ts';

const VOTERS = [1, 2, 3];
const WAIT_MS_MAX = 60_000;
const WRITES_PER_STEP = 20;
const AUTH = 'super:secret';
const RECONFIG = [
  'reconfigEnabled=true',
  `DigestAuthenticationProvider.superDigest=super:${createHash('sha1').update(AUTH).digest('base64')}`,
];

/** Starts a session that writes continuously and records each acknowledged write. */
async function startWriter(hosts: string) {
  const client = await connect(hosts, { sessionTimeoutMs: WAIT_MS_MAX, retry: false });
  await client.create('/rolling');
  const acknowledged: string[] = [];
  let stopped = false;
  const write = async (): Promise<void> => {
    for (let i = 0; !stopped; i++, await pause(5))
      try {
        await client.create(`/rolling/${i}`);
        acknowledged.push(String(i));
      } catch (error) {
        if (!isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
      }
  };
  const writing = write();
  return {
    client,
    async progress(): Promise<void> {
      const signal = AbortSignal.timeout(WAIT_MS_MAX);
      for (const goal = acknowledged.length + WRITES_PER_STEP; acknowledged.length < goal;) await pause(10, undefined, { signal });
    },
    async stop(): Promise<readonly string[]> {
      stopped = true;
      await writing;
      return acknowledged;
    },
  };
}

async function upgrade(release: string, folder: string, { isShort }: { readonly isShort: boolean }): Promise<void> {
  const [released, current] = await Promise.all([
    releasedProgram(release, 'cli/src/bin.ts', join(folder, 'release')),
    bundle(PROGRAM, { folder }),
  ]);
  const places = await choosePlaces(4, folder);
  const servers = new Map<number, ServerProcess>();
  const start = (sid: number, program: string, settings: readonly string[], ...options: string[]): Promise<void> => {
    const place = places[sid - 1] as Place;
    const members = (VOTERS.includes(sid) ? places.slice(0, VOTERS.length) : [place]).map(serverLine);
    const common = ['tickTime=500', 'initLimit=40', 'syncLimit=20', `maxSessionTimeout=${WAIT_MS_MAX}`, '4lw.commands.whitelist=*'];
    const file = writeZooCfg(
      { sid, home: `${place.home}-settings` },
      [...common, ...clientLines(place), ...members, ...settings],
      place.home,
    );
    const server = new ServerProcess(place, [process.execPath, program, 'serve', file, ...options], SERVE);
    servers.set(sid, server);
    return server.start(WAIT_MS_MAX);
  };

  const stores = join(import.meta.dirname, release, 'stores');
  for (const sid of VOTERS) restoreStore(join(stores, String(sid)), join(folder, String(sid)));
  await Promise.all(VOTERS.map((sid) => start(sid, released, [])));
  const hosts = [...servers.values()].map(({ address }) => address).join();
  const writer = await startWriter(hosts);
  const restart = async (sid: number, program: string, settings: readonly string[] = []): Promise<void> => {
    await servers.get(sid)?.kill('SIGTERM');
    await writer.progress();
    await start(sid, program, settings);
    await writer.progress();
    const modes = await Promise.all([...servers.values()].map(async ({ address }) => /Mode: (\w+)/.exec(await ask(address, 'srvr'))?.[1]));
    console.log(`server ${sid} restarted with ${settings[0] ?? (program === current ? 'this version' : release)}: ${modes.join(', ')}`);
  };
  // In each round, the last server first restarts unchanged, so that it follows a changed leader.
  for (const sid of [1, 2]) await restart(sid, current);
  await restart(3, released);
  await restart(3, current);
  if (!isShort) {
    for (const sid of [1, 2]) await restart(sid, current, RECONFIG);
    await restart(3, current);
    await restart(3, current, RECONFIG);
    writeFileSync(join(folder, 'auth'), AUTH);
    await start(4, current, RECONFIG, '--join', hosts, '--join-auth-file', join(folder, 'auth'));
    await writer.progress();
  }

  const acknowledged = await writer.stop();
  const stored = new Set((await writer.client.getChildren('/rolling')).children);
  assert.deepEqual(
    acknowledged.filter((name) => !stored.has(name)),
    [],
    'acknowledged writes are lost',
  );
  assert.deepEqual((await writer.client.config()).voters, [...servers.keys()]);
  await writer.client.close();
  await agreement([...servers.values()], (address) => ask(address, 'hash'), WAIT_MS_MAX);
  await Promise.all([...servers.values()].map((server) => server.kill()));
  console.log(
    `from ${release}: one session, ${acknowledged.length} acknowledged writes, none lost; ${servers.size} voters have the same tree`,
  );
}

await command(async () => {
  const { values } = parseArgs({ options: { short: { type: 'boolean', default: false } } });
  await inTemporaryFolder((folder) => upgrade(NEWEST_RELEASE, folder, { isShort: values.short }));
  return true;
});
