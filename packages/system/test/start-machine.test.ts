import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { defineMachine, type MachineMember } from '@quorate/machine';
import { describe, expect, test, vi } from 'vitest';
import { Authority } from '../../../checks/harness/certificates.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { readMachine, type StartMachineOptions, startMachine, startServer } from '../src/index.js';
import { AddressBook } from '../src/machines/address-book.js';
import { checkedPeers } from '../src/machines/start-machine-options.js';

const SECRET = '0123456789abcdef'.repeat(2);
const WAIT = { timeout: 60_000 };

const counter = defineMachine({
  name: 'counter',
  initial: () => ({ count: 0 }),
  commands: { add: (state) => ++state.count },
});

/** Ports and directories for five replicas, of which the first three are the founders. */
async function site(shared: Partial<StartMachineOptions> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-machine-'));
  const ports = await freePorts(5);
  const lines: string[] = [];
  const note = (fields: object, message: string) => void lines.push(`${message} ${JSON.stringify(fields)}`);
  const started: Pick<MachineMember, 'close'>[] = [];
  const address = (sid: number) => `127.0.0.1:${ports[sid - 1]}`;
  const peersOf = (...sids: number[]) => Object.fromEntries(sids.map((sid) => [sid, address(sid)]));
  const dataDir = (sid: number) => join(folder, String(sid));
  async function start(sid: number, options: Partial<StartMachineOptions> = {}) {
    const own = { sid, dataDir: dataDir(sid), peers: peersOf(1, 2, 3), logger: { info: note, warn: note, error: note } };
    const member = await startMachine(counter, { ...own, ...shared, ...options });
    started.push(member);
    return member;
  }
  async function found() {
    const members = await Promise.all([start(1), start(2), start(3)]);
    await Promise.all(members.map((member) => member.ready()));
    return members;
  }
  const close = () => Promise.all(started.map((member) => member.close()));
  const dispose = () => close().then(() => rmSync(folder, { recursive: true }));
  return { start, found, close, address, peersOf, dataDir, lines, ports, [Symbol.asyncDispose]: dispose };
}

test.each(['restarts', 'runs on', 'ends with a no-op'])(
  'a replica that %s keeps the commands that its leader has lost, and they can be restored',
  async (fate) => {
    await using place = await site();
    const { dataDir, start, found } = place;
    const keptAt = (sid: number) => readdirSync(dataDir(sid)).filter((name) => name.startsWith('lost-writes-'));
    const copy = (from: string, to: string) => cpSync(from, to, { recursive: true, filter: (path) => !basename(path).startsWith('lock') });
    let [one, two, three] = await found();
    await three.submit('add');
    for (const member of [one, two]) await member.read(() => 0);
    for (const sid of [1, 2]) copy(dataDir(sid), dataDir(10 + sid));
    await Promise.all([three.submit('add'), three.submit('add')]);
    if (fate === 'ends with a no-op') {
      // The copies too will begin the second epoch with one.
      const leader = [one, two, three].find(({ status }) => status.leader === status.sid);
      leader?.handOver();
      await vi.waitFor(() => expect([undefined, leader?.status.sid]).not.toContain(three.status.leader), WAIT);
      await three.read(() => 0);
    }
    for (const member of [one, two]) member.stop();
    if (fate !== 'runs on') await three.close();
    await Promise.all([one.close(), two.close()]);
    for (const sid of [1, 2]) {
      rmSync(dataDir(sid), { recursive: true });
      renameSync(dataDir(10 + sid), dataDir(sid));
    }
    // At these addresses the copies do not meet the third replica.
    const peers = { 1: place.address(4), 2: place.address(5), 3: `127.0.0.1:${await freePorts(1)}` };
    [one, two] = await Promise.all([start(1, { peers }), start(2, { peers })]);
    await Promise.all([one.ready(), two.ready()]);
    await Promise.all([one.close(), two.close()]);
    [one, two] = await Promise.all([start(1), start(2)]);
    await Promise.all([one.ready(), two.ready()]);
    if (fate !== 'runs on') three = await start(3);
    expect([await three.submit('add'), [1, 2, 3].map((sid) => keptAt(sid).length)]).toEqual([2, [0, 0, 1]]);

    const folder = join(dataDir(3), keptAt(3)[0] as string);
    expect(place.lines.filter((line) => line.includes(`has saved them in ${folder}`))).toHaveLength(1);
    expect((await readMachine(counter, folder)).state).toEqual({ count: 3 });
    await place.close();
    for (const sid of [1, 2, 3]) copy(folder, dataDir(20 + sid));
    const restored = await Promise.all([1, 2, 3].map((sid) => start(sid, { dataDir: dataDir(20 + sid) })));
    expect(await restored[0]?.submit('add')).toBe(4);
  },
);

test('a replica takes its first snapshot after 16 MiB of commands', async () => {
  await using place = await site();
  const sink = defineMachine({ name: 'sink', initial: () => ({}), commands: { take: (_state, bytes: Uint8Array) => bytes.length } });
  await using replica = await startMachine(sink, { sid: 1, dataDir: place.dataDir(1), peers: place.peersOf(1) });
  const snapshots = () => readdirSync(place.dataDir(1)).filter((name) => name.startsWith('snapshot'));
  const submit = async (mebibytes: number) => {
    for (let count = 0; count < 4 * mebibytes; count++) await replica.submit('take', new Uint8Array(256 * 1024));
  };
  await submit(12);
  expect(snapshots()).toEqual([]);
  await submit(5);
  await vi.waitFor(() => expect(snapshots()).toHaveLength(1), WAIT);
});

test('a single replica that is deployed again with three peers goes on, and can add them', async () => {
  await using place = await site();
  await (await place.start(1, { peers: place.peersOf(1) })).submit('add');
  await place.close();
  const [first, , third] = await place.found();
  expect(await first.changeMembers({ add: [2, 3] })).toEqual([1, 2, 3]);
  await first.close();
  expect(await third.submit('add')).toBe(2);
});

describe('three replicas', () => {
  const protections = {
    plain: async () => ({}),
    secret: async () => ({ secret: SECRET }),
    tls: async () => {
      const authority = await Authority.found('machines');
      return { tls: await authority.issue('replica') };
    },
  };

  test.each(Object.entries(protections))('keep their state and their ids through a restart: %s', async (_, protection) => {
    await using place = await site(await protection());
    const before = await place.found();
    expect(await before[0].submit('add', undefined, { id: 'first' })).toBe(1);
    expect(await before[1].submit('add')).toBe(2);
    await place.close();
    const after = await place.found();
    expect(await after[2].submit('add', undefined, { id: 'first' })).toBe(1);
    expect(await after[0].read(({ count }) => count)).toBe(2);
  });

  test('reach a new member that their peers do not name, also after a restart', async () => {
    await using place = await site();
    const [one] = await place.found();
    await place.start(4, { peers: place.peersOf(1, 2, 3, 4) });
    expect(await one.changeMembers({ add: [4], remove: [2, 3] })).toEqual([1, 4]);
    await place.close();
    await place.start(4, { peers: place.peersOf(4) });
    expect(await (await place.start(1)).submit('add')).toBe(1);
  });

  test('may all move to other addresses', async () => {
    await using place = await site();
    await (await place.found())[0].submit('add');
    await place.close();
    const peers = { 1: place.address(4), 2: place.address(5), 3: place.address(1) };
    const [one] = await Promise.all([place.start(1, { peers }), place.start(2, { peers })]);
    expect(await one.submit('add')).toBe(2);
  });

  test('go on from copies of the only directory that is left', async () => {
    await using place = await site();
    const [one] = await place.found();
    await one.submit('add');
    await place.close();
    for (const sid of [2, 3]) {
      rmSync(place.dataDir(sid), { recursive: true });
      cpSync(place.dataDir(1), place.dataDir(sid), { recursive: true });
    }
    expect(await (await place.found())[2].submit('add')).toBe(2);
  });

  test('say that another secret may be why they wait', async () => {
    await using place = await site({ secret: SECRET, tickTimeMs: 50 });
    const [one] = await Promise.all([place.start(1), place.start(2), place.start(3, { secret: SECRET.toUpperCase() })]);
    await vi.waitFor(() => expect(one.status.waitingFor).toMatch(/replica 3 is out of reach at 127.0.0.1:\d+ .*secret/), WAIT);
  });

  test('cut off a caller that is no replica, and go on', async () => {
    await using place = await site();
    const [one] = await place.found();
    const socket = connect(place.ports[0] as number, '127.0.0.1');
    socket.resume().write('GET / HTTP/1.1\r\n\r\n');
    await once(socket, 'close');
    expect(place.lines.join('\n')).toContain('a caller was cut off');
    expect(await one.submit('add')).toBe(1);
  });
});

describe('a start is refused, and leaves nothing open,', () => {
  test('if the port or the directory is in use', async () => {
    await using place = await site();
    await place.start(1);
    await expect(place.start(1, { dataDir: place.dataDir(2) })).rejects.toMatchObject({ name: 'ListenError' });
    await expect(place.start(2, { dataDir: place.dataDir(1) })).rejects.toMatchObject({ code: 'FAILED', cause: { code: 'LOCKED' } });
    expect((await place.start(2)).status.sid).toBe(2);
  });

  test('if the directory belongs to a server', async () => {
    await using place = await site();
    const server = await startServer({ dataDir: place.dataDir(1), autocreate: true, client: false });
    await server.ready();
    await server.close();
    await expect(place.start(1)).rejects.toMatchObject({ code: 'WRONG_MACHINE' });
  });

  test.each<[object, string]>([
    [{ sid: '1' }, 'sid must be a whole number from 1 to 254, not "1"'],
    [{ sid: 4 }, 'peers must have the address of this replica, 4'],
    [{ dataDir: undefined }, 'dataDir must be a string'],
    [{ peers: ['127.0.0.1:1'] }, 'peers must be an object'],
    [{ peers: { 1: 7001 } }, 'peers[1] must be the host:port'],
    [{ peers: { 1: '0.0.0.0:1' } }, 'peers[1] must be the host:port'],
    [{ peers: { a: '127.0.0.1:1' } }, 'each key of peers'],
    [{ peers: { 1: '127.0.0.1:1', 2: '127.0.0.1:1' } }, 'twice'],
    [{ secret: 'short' }, 'at least 32 characters'],
    [{ logger: {} }, 'logger must have the methods'],
    [{ tickTime: 5 }, 'tickTime is not an option'],
    [{ tickTimeMs: 0 }, 'tickTimeMs must be a whole number'],
    [{ callsMax: -1 }, 'callsMax must be a number above 0'],
  ])('for the option %j', async (options, message) => {
    await using place = await site();
    await expect(place.start(1, options)).rejects.toMatchObject({ name: 'TypeError', message: expect.stringContaining(message) });
    expect((await place.start(1)).status.connected).toBe(false);
  });
});

test('addresses beyond loopback need protection', () => {
  const options = { sid: 1, dataDir: 'unused', peers: { 1: '127.0.0.1:7001' } };
  for (const open of [{ bindHost: '*' }, { peers: { 1: 'a.test:1' } }, { peers: { ...options.peers, 2: 'b.test:1' } }]) {
    expect(() => checkedPeers({ ...options, ...open })).toThrow('give secret or tls');
    expect(checkedPeers({ ...options, ...open, secret: SECRET }).has(1)).toBe(true);
  }
});

test("a voter's address does not change by a caller's word", () => {
  const book = new AddressBook(new Map([[1, '127.0.0.1:1']]));
  expect([book.onAnnounced(1, '127.0.0.1:9'), book.addressOf(1)]).toEqual([false, '127.0.0.1:1']);
  expect([book.onAnnounced(2, '127.0.0.1:2'), book.addressOf(2)]).toEqual([true, '127.0.0.1:2']);
});
