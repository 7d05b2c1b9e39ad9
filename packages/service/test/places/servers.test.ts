import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { askWord, tcpConnector } from '@quorate/connect/internal';
import { findLeader } from '@quorate/embedded/internal';
import { acceptDigestMd5, startServer } from '@quorate/system';
import { expect, onTestFinished, test, vi } from 'vitest';
import { freePorts } from '../../../../checks/harness/free-ports.ts';
import { expectWarnings } from '../../../../checks/harness/warnings.ts';
import { openCoordinator } from '../../src/index.js';

const logger = { info() {}, warn() {}, error() {} };

test('a coordinator logs in, also to create its chroot', async () => {
  expectWarnings('the ZooKeeper client is AUTH_FAILED', 'fencing tokens begin anew');
  const secured = { sasl: { mechanism: acceptDigestMd5({ shop: 'secret' }) }, enforceAuth: ['sasl'] } as const;
  const server = await startServer({ memory: true, client: { host: '127.0.0.1', port: 0 }, ...secured });
  onTestFinished(() => server.close());
  await server.ready();
  const open = (password: string) =>
    openCoordinator({ connect: `${server.clientAddress}/shop`, sasl: { mechanism: 'DIGEST-MD5', username: 'shop', password } });
  await expect(open('wrong')).rejects.toThrow('the name or the password is wrong');
  await expect(open('secret').then((coordinator) => coordinator.close())).resolves.toBeUndefined();
});

test('coordinators go to the leader and follow it', { timeout: 120_000 }, async () => {
  const ports = await freePorts(6);
  const members = [1, 2, 3].map((sid) => ({
    sid,
    host: '127.0.0.1',
    quorumPort: ports[sid - 1] as number,
    electionPort: ports[sid + 2] as number,
  }));
  const config = { memory: true, servers: members, insecurePeers: true, client: { host: '127.0.0.1', port: 0 } };
  const servers = await Promise.all(members.map(({ sid }) => startServer({ ...config, sid })));
  onTestFinished(async () => void (await Promise.all(servers.map((server) => server.close()))));
  await Promise.all(servers.map((server) => server.ready()));
  const connect = servers.map(({ clientAddress }) => clientAddress).join();
  const leader = (): number => servers.findIndex(({ status }) => status.mode === 'leader');
  const sessionsAtLeader = async () => Number(/Connections: (\d+)/.exec(await askWord(tcpConnector(connect), leader(), 'srvr'))?.[1]);

  const idle = await sessionsAtLeader();
  expect(idle).toBeLessThan(2);
  const open = async () => {
    const coordinator = await openCoordinator(`${connect}/shop`, { logger, sessionTimeoutMs: 40_000 });
    onTestFinished(() => coordinator.close());
    return coordinator;
  };
  const coordinators = [await open(), await open(), await open()];
  for (let round = 0; round < 2; round++) {
    if (round > 0) await vi.waitUntil(() => servers[leader()]?.handOver(), { timeout: 30_000 });
    const expectAllThere = async (): Promise<void> => {
      for (const { locks } of coordinators) await locks.request('a', () => {});
      expect(await sessionsAtLeader()).toBe(idle + coordinators.length);
    };
    await vi.waitFor(expectAllThere, { timeout: 40_000, interval: 200 });
  }
});

/** Returns the address of a server that gives one answer to everybody, or none. */
async function answering(answer: string | undefined, asked: string[] = []): Promise<string> {
  const server = createServer((socket) => {
    socket.on('error', () => {}).unref();
    socket.once('data', (bytes) => {
      asked.push(String(bytes));
      if (answer !== undefined) socket.end(answer);
    });
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test('no search takes a follower, a leader of an earlier epoch, one of Apache, or a silent server', async () => {
  const srvr = (version: string, zxid: string, mode: string) => `Zookeeper version: ${version}, built on …\nZxid: ${zxid}\nMode: ${mode}\n`;
  const answers = [
    srvr('3.8.0-quorate-0.3.0', '0x500000001', 'follower'),
    srvr('3.8.0-quorate-0.3.0', '0x4000000ff', 'leader'),
    srvr('3.8.0-5a02a05e', '0x500000001', 'leader'),
    undefined,
  ];
  const connector = tcpConnector((await Promise.all(answers.map((answer) => answering(answer)))).join());
  expect(await findLeader(connector, answers.length, 5)).toBeUndefined();
  await vi.waitFor(async () => expect(await findLeader(connector, answers.length, 4)).toBe(1), { timeout: 20_000 });
});

test('with preferLeader: false, no server is asked who leads', async () => {
  const asked: string[] = [];
  const connect = [await answering('', asked), await answering('', asked)].join();
  const stop = new AbortController();
  const opening = openCoordinator({ connect, preferLeader: false }, { logger, signal: stop.signal }).catch(() => {});
  await vi.waitUntil(() => asked.length > 0, { timeout: 20_000 });
  stop.abort();
  await opening;
  expect(asked).not.toContain('srvr');
});
