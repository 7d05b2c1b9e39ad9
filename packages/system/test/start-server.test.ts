/** `startServer` over the loopback. */

import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect as connectSocket, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { connect } from '@quorate/connect';
import { MemoryNetwork, MemoryStorage, realClock } from 'quorate';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { failedConnect } from '../../../checks/harness/failed-connect.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { formatStore, type RunningServer, type ServerConfig, startServer } from '../src/index.js';
import { GOODBYE_MS } from '../src/server/clients/limits.js';

const closers: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

async function started(config: Partial<ServerConfig> = {}): Promise<RunningServer> {
  const server = await startServer({ memory: true, client: { port: 0 }, ...config });
  closers.push(() => server.close());
  return server;
}

async function connected(server: RunningServer) {
  const client = await connect(server.clientAddress as string, { sessionTimeoutMs: 30_000 });
  closers.push(() => client.close({ signal: AbortSignal.abort() }).catch(() => {}));
  return client;
}

/** Starts three servers in this process, each with its own client port. */
async function ensemble(config: Partial<ServerConfig> = {}): Promise<readonly RunningServer[]> {
  const network = new MemoryNetwork({ clock: realClock });
  const servers = [1, 2, 3].map((sid) => ({ sid, host: '127.0.0.1', quorumPort: 1, electionPort: 1 }));
  const started = await Promise.all(
    servers.map(({ sid }) =>
      startServer({
        sid,
        servers,

        client: { port: 0 },
        storage: () => new MemoryStorage({ clock: realClock }).format({ ensembleId: 'test' }),
        transport: () => network.transport(sid),
        ...config,
      }),
    ),
  );
  closers.push(() => Promise.all(started.map((server) => server.close())));
  await Promise.all(started.map((server) => server.ready()));
  return started;
}

test('/zookeeper/config names the servers', async () => {
  const servers = [{ sid: 1, host: 'zk1', quorumPort: 2888, electionPort: 3888 }];
  const client = await connected(await started({ servers }));
  const { data, stat } = await client.getData('/zookeeper/config');
  expect(Buffer.from(data).toString()).toBe('server.1=zk1:2888:3888:participant\nversion=0');
  expect(stat.dataLength).toBe(data.length);
});

describe('a standalone server', () => {
  test('serves clients and reports its status', async () => {
    const server = await started({ sid: 7 });
    await server.ready();
    expect(server.status).toMatchObject({ sid: 7, mode: 'standalone', leader: 7, serving: true });
    const client = await connected(server);
    await client.create('/a', 'x');
    expect((await client.getData('/a')).stat.version).toBe(0);
    expect(server.secureClientAddress).toBeUndefined();
  });

  test('disconnects its clients and releases its port on close', async () => {
    const server = await started();
    const client = await connected(server);
    const address = server.clientAddress as string;
    const lost = new Promise((resolve) => client.onState(resolve));
    await server.close();
    expect(await lost).toBe('CONNECTING');
    expect(await server.ended).toBeUndefined();
    expect(await failedConnect(address, {})).toMatchObject({ cause: { code: 'ECONNREFUSED' } });
    await server.close();
  });

  test('closes even if a client keeps its connection open', async () => {
    const server = await started();
    const socket = connectSocket({ port: Number(new URL(`tcp://${server.clientAddress}`).port), host: '127.0.0.1', allowHalfOpen: true });
    await once(socket, 'connect');
    socket.on('error', () => {});
    closers.push(() => socket.destroy());
    const { setTimer } = realClock;
    const timers = vi
      .spyOn(realClock, 'setTimer')
      .mockImplementation((delayMs, task) => setTimer(delayMs === GOODBYE_MS ? 0 : delayMs, task));
    closers.push(() => timers.mockRestore());
    await server.close();
    expect(await server.ended).toBeUndefined();
  });

  test('stops and reports the error if its store fails', async () => {
    const errors: object[] = [];
    const storage = new MemoryStorage({ clock: realClock }).format({ ensembleId: 'test' });
    storage.append = (_run, done) => realClock.defer(() => done(new Error('the disk is gone')));
    const log = { info() {}, warn() {}, error: (fields: object) => errors.push(fields) };
    const server = await started({ memory: false, storage: () => storage, logger: log });
    await server.ready();
    expect(await failedConnect(server.clientAddress as string, {})).toMatchObject({ code: 'CONNECTION_LOSS' });
    expect((await server.ended)?.message).toBe('the disk is gone');
    expect(errors).toEqual([{ sid: 1, err: expect.objectContaining({ message: 'the disk is gone' }) }]);
    await expect(server.ready()).rejects.toThrow('the disk is gone');
  });
});

describe('a server with a directory', () => {
  function folder(): string {
    const path = mkdtempSync(join(tmpdir(), 'quorate-server-'));
    closers.push(() => rmSync(path, { recursive: true, force: true }));
    return path;
  }

  test('keeps its data across a restart, and reports its file sizes', async () => {
    const dataDir = folder();
    await formatStore(dataDir, 'test');
    const first = await started({ memory: undefined, dataDir, words: ['*'] });
    const client = await connected(first);
    await client.create('/a', 'kept');
    await client.close();
    expect(Number(/^logdir_size: (\d+)$/m.exec(await ask(first.clientAddress as string, 'dirs'))?.[1])).toBeGreaterThan(0);
    await first.close();
    const second = await started({ memory: undefined, dataDir });
    const again = await connected(second);
    expect(new TextDecoder().decode((await again.getData('/a')).data)).toBe('kept');
    await second.close();
    await expect(formatStore(dataDir, 'test')).rejects.toThrow('only an empty store can be formatted');
  });

  test('refuses an empty directory by default', async () => {
    const dataDir = folder();
    const server = await started({ memory: undefined, dataDir });
    expect((await server.ended)?.message).toContain('cannot be served alone: it is empty (is it mounted?)');
  });

  test('forms an ensemble of three over TCP', async () => {
    const ports = await freePorts(6);
    const servers = [1, 2, 3].map((sid) => ({
      sid,
      host: '127.0.0.1',
      quorumPort: ports[2 * sid - 2] as number,
      electionPort: ports[2 * sid - 1] as number,
    }));
    const all = await Promise.all(
      servers.map(async ({ sid }) => {
        const dataDir = folder();
        await formatStore(dataDir, 'test');
        return started({
          memory: undefined,
          dataDir,
          sid,
          servers,
          tickTimeMs: 200,
          initLimit: 100,
          syncLimit: 100,
          maxSessionTimeoutMs: 30_000,
        });
      }),
    );
    await Promise.all(all.map((server) => server.ready()));
    expect(all.map(({ status }) => status.mode).sort()).toEqual(['follower', 'follower', 'leader']);
    const client = await connected(all[0] as RunningServer);
    await client.create('/a', 'x');
  });
});

test('a server that cannot open its client port releases its peer ports', async () => {
  const [quorumPort = 0, electionPort = 0, otherPort = 0] = await freePorts(3);
  const servers = [1, 2].map((sid) => ({ sid, host: '127.0.0.1', quorumPort: sid === 1 ? quorumPort : otherPort, electionPort }));
  const taken = Number(new URL(`tcp://${(await started()).clientAddress}`).port);
  await expect(startServer({ memory: true, servers, client: { port: taken } })).rejects.toMatchObject({ code: 'PORT_IN_USE', port: taken });
  for (const port of [quorumPort, electionPort]) {
    const again = createServer().listen(port, '127.0.0.1');
    await once(again, 'listening');
    await new Promise((resolve) => again.close(resolve));
  }
});

describe('servers of an ensemble', () => {
  test('report their roles, and a closing leader hands over without an election', async () => {
    const servers = await ensemble();
    const leader = servers.find(({ status }) => status.mode === 'leader') as RunningServer;
    const others = servers.filter((server) => server !== leader);
    expect(others.map(({ status }) => status.mode)).toEqual(['follower', 'follower']);
    const client = await connected(others[0] as RunningServer);
    const states: string[] = [];
    client.onState((state) => states.push(state));
    await leader.close();
    await client.create('/a');
    expect(others.map(({ status }) => status.mode).sort()).toEqual(['follower', 'leader']);
    // An election would have interrupted the write.
    expect(states).toEqual([]);
  });

  test('close promptly if no server is left to take over', async () => {
    const servers = await ensemble({ tickTimeMs: 10_000 });
    const leader = servers.find(({ status }) => status.mode === 'leader') as RunningServer;
    const [first, second] = servers.filter((server) => server !== leader) as [RunningServer, RunningServer];
    await first.close();
    const closed = Promise.all([second.close(), leader.close()]).then(() => 'closed');
    // A leader that waited for a successor would give up only after ten ticks.
    expect(await Promise.race([closed, pause(20_000, 'waits after two ticks', { ref: false })])).toBe('closed');
  });
});

describe('options', () => {
  test.each<[unknown, string]>([
    [{}, 'dataDir must be given, a directory for durable data; or memory: true, to lose everything with the process'],
    [{ memory: true, dataDir: '/x' }, 'dataDir, memory and storage exclude each other: a server has one store'],
    [{ memory: true, sid: 255 }, 'sid must be a whole number from 1 to 254, not 255'],
    [{ memory: true, tickTimeMs: 0 }, 'tickTimeMs must be a whole number from 1 to 60000, not 0'],
    [{ memory: true, readOnlyMode: 'yes' }, 'readOnlyMode must be true or false, not "yes"'],
    [{ memory: true, tickTime: 2000 }, 'tickTime is not an option of a server'],
    [{ memory: true, superDigest: 'root:secret' }, 'superDigest must be a string that starts with super:'],
    [{ memory: true, words: 'srvr' }, "words must be an array, like ['srvr', 'mntr'] or ['*']"],
    [{ memory: true, words: ['kill'] }, 'words must be made of ruok, envi, isro, gtmk, stmk, conf, '],
    [{ memory: true, requestThrottle: { requestsMax: 0 } }, 'requestThrottle.requestsMax must be a number above 0, not 0'],
    [{ memory: true, requestThrottle: { requests: 5 } }, 'requests is not an option of requestThrottle: these are bytesMax, '],
    [
      { memory: true, connectionThrottle: { tokensMax: 5 } },
      'connectionThrottle must be an object with tokensMax and tokensPerSecond, not ',
    ],
    [{ memory: true, connectionThrottle: 5 }, 'connectionThrottle must be an object with tokensMax and tokensPerSecond, not 5'],
    [{ memory: true, servers: [] }, 'servers must be an array with every server of the ensemble, not '],
    [
      { memory: true, servers: [{ sid: 2, host: 'a', quorumPort: 1, electionPort: 2 }] },
      'servers: server 1, which is this one, is missing',
    ],
    [
      { memory: true, servers: [{ sid: 1, host: '', quorumPort: 1, electionPort: 2 }] },
      'servers: host of server 1 must be an address or a name, not ""',
    ],
    [{ memory: true, admin: { port: -1 } }, 'admin.port must be a whole number from 0 to 65535, not -1'],
    [{ memory: true, client: { port: 70_000 } }, 'port must be a whole number from 0 to 65535, not 70000'],
  ])('%j is rejected', async (config, message) => {
    await expect(startServer(config as ServerConfig)).rejects.toThrow(message);
  });
});

describe('an own transport', () => {
  test('needs no hosts and ports', async () => {
    const network = new MemoryNetwork({ clock: realClock });
    const servers = [{ sid: 1 }, { sid: 2 }, { sid: 3, observer: true }];
    const options = { servers, memory: true, client: false, tickTimeMs: 100, reconfigEnabled: true } as const;
    const running = await Promise.all(servers.map(({ sid }) => startServer({ ...options, sid, transport: () => network.transport(sid) })));
    try {
      await Promise.all(running.map((server) => server.ready()));
      await expect.poll(() => running.map(({ status }) => status.mode).sort()).toEqual(['follower', 'leader', 'observer']);
      expect(running[0]?.config.addresses).toBeUndefined();
    } finally {
      await Promise.all(running.map((server) => server.close()));
    }
  });

  test('takes the addresses of all servers or of none', async () => {
    const servers = [{ sid: 1, host: 'a', quorumPort: 1, electionPort: 2 }, { sid: 2 }];
    const transport = () => new MemoryNetwork({ clock: realClock }).transport(1);
    await expect(startServer({ servers, memory: true, transport })).rejects.toThrow('host of server 2');
  });
});
