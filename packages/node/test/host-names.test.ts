/** Host names with several addresses, SRV records, and the name of a pod that is still starting. */
import dns from 'node:dns';
import { once } from 'node:events';
import { connect as connectSocket, createServer, isIP } from 'node:net';
import { askWord, HostAddresses, HostResolver, tcpConnector } from '@quorate/connect/internal';
import { defineMachine } from '@quorate/machine';
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { ownNameKnown } from '@quorate/system/internal';
import * as fc from 'fast-check';
import { Ensemble } from 'quorate';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { inTemporaryFolder } from '../../../checks/harness/bundle.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { IS_LINUX } from '../../../checks/harness/system.ts';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import { connect, joinEnsemble, type Listener, type Logger, listen, type ServerConfig, startMachine, startServer } from '../src/index.js';

/** The records of the mocked DNS. */
const names = new Map<string, readonly string[]>();
const services = new Map<string, readonly dns.SrvRecord[]>();
/** The code with which every lookup fails, during an outage. */
let outage: string | undefined;
const closers: (() => unknown)[] = [];

beforeEach(() => {
  const notFound = (name: string): NodeJS.ErrnoException => Object.assign(new Error(`no ${name}`), { code: outage ?? 'ENOTFOUND' });
  vi.spyOn(dns, 'lookup').mockImplementation(((name: string, ...rest: readonly unknown[]) => {
    const done = rest.at(-1) as (error: Error | null, found?: unknown, family?: number) => void;
    const found = (isIP(name) === 0 ? names.get(name) : [name])
      ?.map((address) => ({ address, family: isIP(address) }))
      // The computer has IPv6 only on loopback, as a container does.
      .filter(({ family }) => family === 4 || (rest[0] as dns.LookupOptions).hints !== dns.ADDRCONFIG);
    const isForAll = (rest[0] as { readonly all?: boolean }).all === true;
    process.nextTick(() => {
      if (found === undefined || (outage !== undefined && isIP(name) === 0)) done(notFound(name));
      else if (isForAll) done(null, found);
      else done(null, found[0]?.address, found[0]?.family);
    });
  }) as never);
  vi.spyOn(dns, 'resolveSrv').mockImplementation((name, done) => {
    const found = services.get(name);
    process.nextTick(() => (found === undefined || outage !== undefined ? done(notFound(name), []) : done(null, [...found])));
  });
});

afterEach(async () => {
  vi.restoreAllMocks();
  outage = undefined;
  names.clear();
  services.clear();
  for (const close of closers.splice(0).reverse()) await close();
});

/** Starts a separate ensemble on an address, with a znode that names the address. */
async function served(host: string, port = 0): Promise<Listener> {
  const ensemble = await Ensemble.start({ servers: 1 });
  await using client = await ensemble.connect();
  await client.create('/at', host);
  const listener = await listen(ensemble, { host, port });
  closers.push(async () => {
    await listener.close();
    await ensemble.close();
  });
  return listener;
}

async function connected(hosts: string) {
  const client = await connect(hosts);
  closers.push(() => client.close());
  return client;
}

describe('a name with several addresses', () => {
  test('has each of them tried in turn, in any order', async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.string(), { minLength: 1, maxLength: 50 }),
        fc.integer({ min: 1, max: 5 }),
        fc.nat(),
        (all, rounds, seed) => {
          const addresses = new HostAddresses(new SeededRandom(seed));
          for (let round = 0; round < rounds; round++) {
            const tried = all.map(() => addresses.next('zk', all, (address) => address));
            expect(tried.sort()).toEqual([...all].sort());
          }
        },
      ),
    );
  });

  test.runIf(IS_LINUX)('leads to the address that listens, and is resolved again', async () => {
    const { port } = await served('127.0.0.3');
    names.set('zk', ['127.0.0.2', '127.0.0.3', '127.0.0.4']);
    const client = await connected(`zk:${port}`);
    expect(Buffer.from((await client.getData('/at')).data).toString()).toBe('127.0.0.3');
    await served('127.0.0.5', port);
    names.set('zk', ['127.0.0.5']);
    const other = await connected(`zk:${port}`);
    expect(Buffer.from((await other.getData('/at')).data).toString()).toBe('127.0.0.5');
  });
});

test('SRV records lead to the servers', async () => {
  const { port } = await served('127.0.0.1');
  names.set('zk-1.example', ['127.0.0.1']);
  services.set('_zookeeper._tcp.example', [
    { name: 'zk-0.example', port: 1, priority: 1, weight: 1 },
    { name: 'zk-1.example', port, priority: 1, weight: 1 },
  ]);
  const client = await connected('dns-srv://_zookeeper._tcp.example/at');
  expect(Buffer.from((await client.getData('/')).data).toString()).toBe('127.0.0.1');
  await expect(connect('dns-srv://one.example,two.example')).rejects.toThrow('a service stands for all servers');
});

test.each(['zk-1.example:PORT', 'dns-srv://_zookeeper._tcp.example'])('a client of %s reconnects while DNS is down', async (hosts) => {
  const ensemble = await Ensemble.start({ servers: 1 });
  closers.push(() => ensemble.close());
  const first = await listen(ensemble, { port: 0 });
  const { port } = first;
  names.set('zk-1.example', ['127.0.0.1']);
  services.set('_zookeeper._tcp.example', [{ name: 'zk-1.example', port, priority: 1, weight: 1 }]);
  const client = await connected(hosts.replace('PORT', String(port)));
  outage = 'EAI_AGAIN';
  const reconnected = new Promise((resolve) => client.onState((state) => state === 'CONNECTED' && resolve(state)));
  await first.close();
  const second = await listen(ensemble, { port });
  closers.push(() => second.close());
  await reconnected;
  expect(await client.exists('/')).toBeDefined();
});

test('servers elect a leader while DNS is down, and say why they miss the old one', async () => {
  const ports = await freePorts(6);
  const servers = [1, 2, 3].map((sid) => {
    names.set(`zk-${sid}`, ['127.0.0.1']);
    return { sid, host: `zk-${sid}`, quorumPort: ports[sid - 1] as number, electionPort: ports[sid + 2] as number };
  });
  const warnings: string[] = [];
  const log = { info() {}, warn: (_: object, message: string) => void warnings.push(message), error() {} };
  const options = { servers, memory: true, client: false, tickTimeMs: 200, peerHost: '127.0.0.1', logger: log } as const;
  const all = await Promise.all(servers.map(({ sid }) => startServer({ ...options, sid })));
  closers.push(...all.map((server) => () => server.close()));
  await Promise.all(all.map((server) => server.ready()));
  const leader = all.find(({ status }) => status.mode === 'leader') as (typeof all)[number];
  const others = all.filter((server) => server !== leader);
  const { epoch } = leader.status;
  outage = 'EAI_AGAIN';
  await leader.close();
  await vi.waitFor(() => expect(others.map(({ status }) => status.serving && status.epoch > epoch)).toEqual([true, true]), 20_000);
  expect(warnings).toContainEqual(expect.stringMatching(/^zk-\d cannot be resolved, so its last known address is used/));
  await others[0]?.close();
  const refused = `server ${leader.sid} cannot be reached at zk-${leader.sid}:${ports[leader.sid + 2]}: ECONNREFUSED`;
  await vi.waitFor(() => expect(warnings).toContain(refused), 20_000);
});

describe.each(['a server', 'an instance', 'a machine'])('%s whose own name leads to loopback', (kind) => {
  async function start(host: string, bindHost: string | undefined, given: { readonly dataDir: string; readonly logger: Logger }) {
    const [port = 0, ...ports] = await freePorts(4);
    const [address, options] = [`${host}:${port}`, { ...given, insecurePeers: true }];
    if (kind === 'an instance')
      return (await joinEnsemble({ ...options, bindHost, listen: address, members: [address], name: 'shop', founders: 1 })).member;
    if (kind === 'a machine') {
      const machine = defineMachine({ name: 'idle', initial: () => ({}), commands: { rest() {} } });
      return startMachine(machine, { ...options, bindHost, sid: 1, peers: { 1: address } });
    }
    const servers = [1, 2].map((sid) => ({ sid, host, quorumPort: ports.pop() ?? port, electionPort: ports.pop() ?? port }));
    return startServer({ ...options, peerHost: bindHost, sid: 1, servers, client: { port: 0 } });
  }

  const wayOut = kind === 'a server' ? 'quorumListenOnAllIPs' : 'bindHost';

  test.each([
    ['says so, with the way out', 'zk1', undefined, [expect.stringMatching(`^zk1 .* 127.0.0.1 .*/etc/hosts.*${wayOut}`)]],
    ['says nothing if it binds all addresses', 'zk1', '*', []],
    ['says nothing of localhost', 'localhost', undefined, []],
    ['says nothing of an address', '127.0.0.1', undefined, []],
  ])('%s', (_, host, bindHost, expected) =>
    inTemporaryFolder(async (dataDir) => {
      names.set(host, ['127.0.0.1']);
      const warnings: string[] = [];
      const logger: Logger = { info() {}, error() {}, warn: (_fields, message) => void warnings.push(message) };
      await (await start(host, bindHost, { dataDir, logger })).close();
      expect(warnings.filter((message) => message.includes('loopback'))).toEqual(expected);
    }),
  );
});

test('a server waits for its own name, but not for ever', async () => {
  expectWarnings('the name of this server, to resolve');
  const clock = new VirtualClock();
  const waited = async (host: string, known: () => void): Promise<number> => {
    const begun = clock.now();
    let isOver = false;
    const over = ownNameKnown(host, clock).then(() => {
      isOver = true;
    });
    while (!isOver) {
      await new Promise((resolve) => setImmediate(resolve));
      if (clock.now() - begun >= 10_000) known();
      clock.advance(100);
    }
    await over;
    return clock.now() - begun;
  };
  expect(await waited('zk-0', () => names.set('zk-0', ['127.0.0.1']))).toBeLessThan(12_000);
  expect(await waited('zk-1', () => {})).toBeGreaterThan(50_000);
});

test('a server whose name is that of a service can listen on every address', async () => {
  const ports = await freePorts(4);
  const servers = [1, 2].map((sid) => ({
    sid,
    host: `zk-${sid}`,
    quorumPort: ports[2 * sid - 2] as number,
    electionPort: ports[2 * sid - 1] as number,
  }));
  // No machine has this documentation address (RFC 5737). The test only tries to bind it.
  names.set('zk-1', ['192.0.2.1']);
  names.set('zk-2', ['127.0.0.1']);
  const config: ServerConfig = { memory: true, servers, insecurePeers: true, client: { port: 0 } };
  await expect(startServer(config)).rejects.toMatchObject({ code: 'ADDRESS_NOT_HERE' });
  const server = await startServer({ ...config, peerHost: '*' });
  closers.push(() => server.close());
  const socket = connectSocket({ host: '127.0.0.1', port: ports[0] as number });
  await once(socket, 'connect');
  socket.destroy();
});

describe.runIf(IS_LINUX)('a port on a name with several addresses', () => {
  const BOTH = ['127.0.0.2', '127.0.0.3'];
  const ruok = (host: string, port: number) => askWord(tcpConnector(`${host}:${port}`), 0, 'ruok');
  beforeEach(() => void names.set('both.test', BOTH));

  test('serves on each, and releases each', async () => {
    const listener = await served('both.test');
    const answers = () => Promise.all(BOTH.map((host) => ruok(host, listener.port)));
    expect(await answers()).toEqual(['imok', 'imok']);
    await listener.close();
    expect(await answers()).toEqual(['', '']);
  });

  test('serves HTTP on each', async () => {
    const [port] = (await freePorts(1)) as [number];
    await using _server = await startServer({ memory: true, client: false, admin: { host: 'both.test', port } });
    for (const host of BOTH) expect(await (await fetch(`http://${host}:${port}/commands/ruok`)).json()).toMatchObject({ error: null });
  });

  test('skips those that this computer lacks, and repeats', async () => {
    names.set('some.test', ['2001:db8::1', '127.0.0.2', '192.0.2.1', '127.0.0.2']);
    expect((await served('some.test')).host).toBe('127.0.0.2');
    names.set('none.test', ['192.0.2.1']);
    await expect(startServer({ memory: true, client: { host: 'none.test', port: 0 } })).rejects.toMatchObject({ code: 'ADDRESS_NOT_HERE' });
  });

  test('stays on loopback if its first address is there', async () => {
    // Binding the second one would collide with the first.
    names.set('mixed.test', ['127.0.0.2', '0.0.0.0']);
    expect(await ruok('127.0.0.3', (await served('mixed.test')).port)).toBe('');
  });

  test('is reached by a name of loopback, although another of its addresses drops connections', async () => {
    names.set('zk.localhost', BOTH);
    const { port } = await served('127.0.0.3');
    await using dropping = createServer((socket) => socket.destroy()).listen(port, '127.0.0.2');
    await once(dropping, 'listening');
    await using client = await connect(`zk.localhost:${port}`);
    expect(client.state).toBe('CONNECTED');
  });

  test('keeps none if one is in use', async () => {
    const { port } = await served('127.0.0.3');
    await expect(startServer({ memory: true, client: { host: 'both.test', port } })).rejects.toThrow(
      `port ${port} of both.test (127.0.0.3) is in use`,
    );
    expect((await served('127.0.0.2', port)).port).toBe(port);
  });

  test('gets every four-letter word if it has only one of them', async () => {
    const { port } = await served('127.0.0.3');
    const connector = tcpConnector(`both.test:${port}`);
    for (let turn = 0; turn < BOTH.length; turn++) expect(await askWord(connector, 0, 'ruok')).toBe('imok');
  });
});

test('localhost keeps a version of IP that only loopback has, and other names do not', async () => {
  for (const name of ['localhost', 'zk.test']) names.set(name, ['::1', '127.0.0.1']);
  expect(await new HostResolver().addresses('localhost')).toHaveLength(2);
  expect(await new HostResolver().addresses('zk.test')).toHaveLength(1);
});
