/** A sick disk under one of three `quorate serve`. The clients list all three servers. */
import assert from 'node:assert/strict';
import { connect } from '@quorate/node';
import { openCoordinator } from '@quorate/service';
import type { Client } from 'quorate';
import { foundEnsemble } from '../../harness/quorate.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import { until } from '../../harness/until.ts';
import { holdAtRest, holdLock, OPTIONS } from './held-lock.ts';
import { runTrial, type Setting } from './trial.ts';

export async function tryServers(setting: Setting, mode: 'leader' | 'follower'): Promise<boolean> {
  const { programs, folder, disks } = setting;
  const servers = await foundEnsemble({ program: programs.cli, folder, servers: 3, settings: [], launcher: () => disks.launcher });
  try {
    await Promise.all(servers.map((server) => server.start()));
    const modes = () => Promise.all(servers.map((server) => server.mode()));
    await until('all three vote', async () => (await modes()).map(String).sort().join() === 'follower,follower,leader');
    const hasPassed = await tryClients(setting, servers, (await modes()).indexOf(mode));
    if (!hasPassed) for (const { sid, logTail } of servers) console.log(logTail.trimEnd().replace(/^/gm, `    ${sid}| `));
    return hasPassed;
  } finally {
    await Promise.all(servers.map((server) => server.kill()));
  }
}

async function tryClients(setting: Setting, servers: readonly ServerProcess[], sickIndex: number): Promise<boolean> {
  const sick = servers[sickIndex] ?? assert.fail('the servers have changed their roles before the fault');
  const hosts = servers.map(({ address }) => address).join();
  const connectAt = (offset: number): Promise<Client> => connect(hosts, { firstServer: (sickIndex + offset) % servers.length });
  await using idle = await connectAt(0);
  await using atSick = await connectAt(0);
  await using reader = await connectAt(1);
  await using writer = await connectAt(2);
  await using coordinator = await openCoordinator(hosts, OPTIONS);
  const lostLock = await holdLock(coordinator, 'held');
  await using resting = await holdAtRest(hosts);
  return await runTrial(setting, {
    sick,
    calls: {
      write: () => writer.setData('/', ''),
      'sync and read': () => syncAndRead(reader),
      'sync and read, first at the sick server': () => syncAndRead(atSick),
      lock: () => coordinator.locks.request('other', () => {}),
    },
    async callSick() {
      await using client = await connect(sick.address, { followEnsemble: false });
      await syncAndRead(client);
    },
    async losses() {
      const sessions = Object.entries({ idle, atSick, reader, writer }).map(([name, client]) =>
        client.sync().then(
          () => [],
          (error) => [`the session of the client "${name}" was lost: ${error}`],
        ),
      );
      return [...(await Promise.all(sessions)).flat(), ...lostLock(), ...resting.losses()];
    },
  });
}

async function syncAndRead(client: Client): Promise<void> {
  await client.sync();
  await client.getData('/');
}
