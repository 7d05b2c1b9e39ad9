/** Three durable servers, and three replicas of a machine. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@quorate/node';
import { freePorts } from '../harness/free-ports.ts';
import { WAIT_MS } from '../harness/until.ts';
import { QUORATE, type Wine } from './wine.ts';

const SIDS = [1, 2, 3];
const WRITES_PER_LIFE = 300;

/** Writes enough for several snapshots, and then kills all servers at once. */
export async function tryServers(wine: Wine, isShort: boolean): Promise<string> {
  const hosts = await configure(wine);
  const adminPorts = await freePorts(SIDS.length);
  const lives = isShort ? 2 : 4;
  for (let life = 0; life < lives; life++) {
    const servers = SIDS.map((sid) => wine.start([QUORATE, 'serve', `zoo-${sid}.cfg`, '--admin-port', String(adminPorts[sid - 1])]));
    {
      await using client = await connect(hosts.join(), { connectTimeoutMs: WAIT_MS });
      if (life === 0) await client.create('/writes', '');
      assert.equal((await client.exists('/writes'))?.numChildren, life * WRITES_PER_LIFE);
      for (let write = 0; write < WRITES_PER_LIFE; write += 10)
        await Promise.all(Array.from({ length: 10 }, (_, index) => client.create(`/writes/${life}-${write + index}`, 'kept')));
    }
    if (life === 1) await wine.quorate('backup', hosts.join(), wine.pathOf('servers.backup'));
    if (life === 2) {
      await wine.run(['--import', './without-keep-alive.mjs', QUORATE, 'may-stop', String(adminPorts[0]), '--wait', '30']);
      const second = wine.start([QUORATE, 'serve', '--data', 'server-1', '--port', '0']);
      await second.printed(/another process uses this directory/);
      assert.notEqual(await second.status(), 0);
    }
    await Promise.all(servers.map((server) => server.kill()));
  }
  mkdirSync(join(wine.project, 'formatted'));
  await wine.quorate('format', '--data', 'formatted', '--name', 'again', '--restore', 'servers.backup');
  assert.match(await wine.quorate('shell', '.\\formatted', 'get', `/writes/1-${WRITES_PER_LIFE - 1}`), /^kept$/m);
  return `${(lives - 1) * WRITES_PER_LIFE} writes survive the kill of all three; their backup is restored`;
}

/** Writes the files as an editor of Windows does. Returns the addresses for clients. */
async function configure(wine: Wine): Promise<string[]> {
  const ports = [...(await freePorts(3 * SIDS.length))];
  const peers = SIDS.map((sid) => `server.${sid}=127.0.0.1:${ports.pop()}:${ports.pop()}`);
  return SIDS.map((sid) => {
    const port = ports.pop();
    const own = [`dataDir=server-${sid}`, 'clientPortAddress=127.0.0.1', `clientPort=${port}`];
    const common = ['tickTime=1000', 'initLimit=10', 'syncLimit=5', 'snapCount=100'];
    mkdirSync(join(wine.project, `server-${sid}`));
    writeFileSync(join(wine.project, `server-${sid}/myid`), `${sid}\r\n`);
    writeFileSync(join(wine.project, `zoo-${sid}.cfg`), [...own, ...common, ...peers].join('\r\n'));
    return `127.0.0.1:${port}`;
  });
}

export async function tryMachine(wine: Wine): Promise<string> {
  assert.equal(await wine.run(['machine.mjs', ...(await freePorts(SIDS.length)).map(String)]), '9\n18\n27');
  return 'three replicas go on from their directories, and from a backup';
}
