/** The four-letter words over a socket, compared with recorded replies of Apache ZooKeeper. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@quorate/connect';
import { NO_ZXID, OpCode } from '@quorate/protocol/internal';
import { CreateMode, MemoryNetwork, realClock, WatcherType } from 'quorate';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { type RunningServer, type ServerConfig, startServer } from '../src/index.js';

const recorded = new Map(
  readFileSync(join(import.meta.dirname, 'apache-3.8.0', 'words.txt'), 'utf8')
    .split(/^=== /m)
    .slice(1)
    .map((part) => [part.slice(0, part.indexOf('\n')), part.slice(part.indexOf('\n') + 1)] as const),
);

const closers: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

async function started(config: Partial<ServerConfig> = {}): Promise<RunningServer> {
  const server = await startServer({ memory: true, tickTimeMs: 2_000, client: { port: 0 }, words: ['*'], ...config });
  closers.push(() => server.close());
  return server;
}

/** Returns the address of a new server once it serves. Its port opens earlier. */
async function servingAddress(config: Partial<ServerConfig>): Promise<string> {
  const server = await started(config);
  await server.ready();
  return server.clientAddress as string;
}

/**
 * Recreates the recorded setup: a client with an ephemeral, a watch on it, and a child watch on the
 * root.
 */
async function scene(config: Partial<ServerConfig> = {}) {
  const server = await started(config);
  const address = server.clientAddress as string;
  const client = await connect(address, { followEnsemble: false, sessionTimeoutMs: 20_000 });
  closers.push(() => client.close());
  await client.create('/a', 'x');
  await client.create('/e', 'x', { mode: CreateMode.EPHEMERAL });
  await client.getData('/e', { watch: () => {} });
  await client.getChildren('/', { watch: () => {} });
  return { server, address, client };
}

/** Replaces numbers, addresses, versions, dates and ids with placeholders. */
function shapeOf(text: string): string {
  return text
    .replace(/version(: |=|\t).*/g, 'version$1V')
    .replace(/0x[0-9a-f]+/g, 'X')
    .replace(/127\.0\.0\.1/g, 'IP')
    .replace(/\/e\d+/g, '/e')
    .replace(/-?\d+(\.\d+)?/g, 'N');
}

describe('texts', () => {
  test.each(['ruok', 'srst', 'crst', 'isro', 'srvr', 'dirs'])('%s has the shape of Apache’s', async (word) => {
    const { address } = await scene();
    expect(shapeOf(await ask(address, word)).trimEnd()).toBe(shapeOf(recorded.get(word) as string).trimEnd());
  });

  test.each(['wchc', 'wchp'])('%s has the shape of Apache’s, which leaves out the watches of children', async (word) => {
    const { address, client } = await scene();
    await client.removeWatches('/', { type: WatcherType.children });
    expect(shapeOf(await ask(address, word)).trimEnd()).toBe(shapeOf(recorded.get(word) as string).trimEnd());
  });

  test('srvr can be read by the Go client', async () => {
    const { address } = await scene();
    // These are the patterns with which go-zookeeper parses the reply.
    const text = await ask(address, 'srvr');
    expect(text).toMatch(/^Zookeeper version: ([A-Za-z0-9.-]+), built on (\d\d\/\d\d\/\d\d\d\d \d\d:\d\d [A-Za-z0-9:+-]+)/m);
    expect(text).toMatch(/^Latency min\/avg\/max: (\d+)\/([0-9.]+)\/(\d+)/m);
    expect(text).toMatch(/^Received: (\d+).*\n^Sent: (\d+).*\n^Connections: (\d+).*\n^Outstanding: (\d+)/m);
    expect(text).toMatch(/^Zxid: (0x[A-Za-z0-9]+).*\n^Mode: (\w+).*\n^Node count: (\d+)/m);
    expect(text).toContain('Mode: standalone\nNode count: 6\n');
  });

  test('stat names the clients', async () => {
    const { address } = await scene();
    const text = await ask(address, 'stat');
    expect(shapeOf(text)).toContain('Clients:\n /IP:N[N](queued=N,recved=N,sent=N)\n\nLatency');
    expect(text).toContain('(queued=0,recved=5,sent=5)');
  });

  test('cons has the same fields as Apache’s', async () => {
    const { address } = await scene();
    const fieldsOf = (text: string): string[] => [...text.matchAll(/(\w+)=/g)].map(([, name]) => name as string);
    const ours = await ask(address, 'cons');
    const theirs = (recorded.get('cons') as string).split('\n')[0] as string;
    expect(fieldsOf(ours)).toEqual(fieldsOf(theirs));
    expect(ours).toMatch(
      /^ \/127\.0\.0\.1:\d+\[1\]\(queued=0,recved=5,sent=5,sid=0x[0-9a-f]+,lop=GETC,est=\d{13},to=20000,lcxid=0x4,lzxid=0x[0-9a-f]+,lresp=\d+,llat=\d+,/,
    );
    await ask(address, 'crst');
    expect(await ask(address, 'cons')).toContain('(queued=0,recved=0,sent=0,');
    await ask(address, 'srst');
    expect(await ask(address, 'srvr')).toContain('Received: 0\nSent: 0\n');
  });

  test('mntr uses Apache’s names, and all values but the first two are numbers', async () => {
    const { address } = await scene();
    const pairs = (text: string): string[][] =>
      text
        .split('\n')
        .filter((line) => line !== '')
        .map((line) => line.split('\t'));
    const ours = pairs(await ask(address, 'mntr'));
    const theirs = new Set(pairs(recorded.get('mntr') as string).map(([name]) => name));
    // The recording is of 3.8.0. The first of these counters is our own, and the others are 3.10's.
    expect(
      ours.filter(([name = '']) => !theirs.has(name) && !/^zk_(store_damage|lost_writes)_count$|^zk_(op_count|ttl_node)_/.test(name)),
    ).toEqual([]);
    expect(ours.slice(2).filter(([, value]) => !/^\d+(\.\d+)?$/.test(value as string))).toEqual([]);
    expect(Object.fromEntries(ours)).toMatchObject({
      zk_server_state: 'standalone',
      zk_znode_count: '6',
      zk_ephemerals_count: '1',
      zk_watch_count: '2',
      zk_num_alive_connections: '1',
      zk_global_sessions: '1',
      zk_approximate_data_size: expect.stringMatching(/^\d+$/),
      zk_packets_received: '5',
    });
  });

  test('conf has Apache’s lines, except the listen backlog', async () => {
    const { server, address } = await scene();
    const namesOf = (text: string): string[] => text.split('\n').map((line) => line.split('=')[0] as string);
    const text = await ask(address, 'conf');
    expect(namesOf(text)).toEqual(namesOf(recorded.get('conf') as string).filter((name) => name !== 'clientPortListenBacklog'));
    expect(text).toContain(`clientPort=${new URL(`tcp://${server.clientAddress}`).port}\nsecureClientPort=-1\n`);
    expect(text).toContain('tickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\nmaxSessionTimeout=40000\n');
  });

  test('dump names sessions, ephemerals and connections', async () => {
    const { address, client } = await scene();
    const session = `0x${client.sessionId.toString(16)}`;
    expect(await ask(address, 'dump')).toMatch(
      new RegExp(
        `^SessionTracker dump:\nGlobal Sessions\\(1\\):\n${session}\t20000ms\nephemeral nodes dump:\nSessions with Ephemerals \\(1\\):\n${session}:\n\t/e\n` +
          `Connections dump:\nConnections Sets \\(1\\)/\\(1\\):\n\tip: /127.0.0.1:\\d+ sessionId: ${session}\n$`,
      ),
    );
  });

  test('envi begins like Apache’s', async () => {
    const { address } = await scene();
    expect(await ask(address, 'envi')).toMatch(/^Environment:\nzookeeper\.version=3\.8\.0-quorate-.*\nhost\.name=.*\nnode\.version=/);
  });

  test('wchs counts each kind of watch', async () => {
    const { address } = await scene();
    expect(await ask(address, 'wchs')).toBe('2 connections watching 2 paths\nTotal watches:2\n');
  });
});

describe('the server answers', () => {
  test('srvr even if it is not listed, because zkServer.sh status needs it', async () => {
    const address = await servingAddress({ words: ['ruok'] });
    expect(await ask(address, 'srvr')).toContain('Mode: standalone');
    expect(await ask(address, 'mntr')).toContain('not in the whitelist');
  });

  test('only srvr by default, and refuses other words as Apache does', async () => {
    const address = await servingAddress({ words: undefined });
    expect(await ask(address, 'srvr')).toContain('Mode: ');
    expect(await ask(address, 'mntr')).toBe(recorded.get('mntr, not in the whitelist')?.trimStart());
    expect(await ask(address, 'isro')).toBe('isro is not executed because it is not in the whitelist.\n');
  });

  test('isro too in read-only mode', async () => {
    const address = await servingAddress({ words: undefined, readOnlyMode: true });
    expect(await ask(address, 'isro')).toBe('rw');
  });

  test('a word followed by a newline, but no unknown word', async () => {
    const { clientAddress } = await started();
    const address = clientAddress as string;
    expect(await ask(address, 'ruok\r\n')).toBe('imok');
    expect(await ask(address, 'xyzw')).toBe('');
    expect(await ask(address, 'ruo\u0000')).toBe('');
  });

  test('that it is not serving if it has no quorum', async () => {
    const peers = [1, 2].map((sid) => ({ sid, host: '127.0.0.1', quorumPort: 1, electionPort: 1 }));
    const { clientAddress } = await started({ servers: peers, transport: () => new MemoryNetwork({ clock: realClock }).transport(1) });
    const address = clientAddress as string;
    expect(await ask(address, 'srvr')).toBe('This ZooKeeper instance is not currently serving requests\n');
    expect(await ask(address, 'isro')).toBe('null');
    expect(await ask(address, 'ruok')).toBe('imok');
  });
});

test('a long reply is truncated with a note (CVE-2017-5637)', async () => {
  const { address, client } = await scene();
  await Promise.all(Array.from({ length: 10_050 }, (_, i) => client.exists(`/none-${i}`, { watch: () => {} })));
  const text = await ask(address, 'wchp');
  expect(text.split('\n').filter((line) => line.startsWith('/'))).toHaveLength(10_000);
  expect(text).toContain('(the first 10000 of 10052 watches)\n');
});

test.each(['wchp', 'wchc'])('%s escapes a watched path, which no server validates', async (word) => {
  const server = await started();
  const send = vi.fn();
  const port = server.accept({ send, close() {} });
  const session = { timeOut: 20_000, sessionId: 0n, passwd: new Uint8Array(16), readOnly: false };
  port.receive({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, ...session });
  port.receive({ kind: 'request', xid: 1, request: { type: OpCode.exists, path: '/a\n/b\u001b[2J', watch: true } });
  await vi.waitFor(() => expect(send).toHaveBeenCalledTimes(2), 20_000);
  expect(await ask(server.clientAddress as string, word)).toContain('/a\\n/b\\u001b[2J\n');
});
