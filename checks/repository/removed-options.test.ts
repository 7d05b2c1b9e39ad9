// Tests that each function which took a removed option refuses it, and names the step.
import { PassThrough } from 'node:stream';
import { ExitCode, main } from '@quorate/cli';
import { defineMachine, MachineMember, MachineReplica, openMachine } from '@quorate/machine';
import { FileDisk, joinEnsemble, listen, listenWebSocket, peerTransport, startMachine, startServer } from '@quorate/node';
import { LeaderSelector, ReadWriteLock } from '@quorate/recipes';
import { openCoordinator, sharedCoordinator } from '@quorate/service';
import { MemoryNetwork, MemoryStorage } from '@quorate/zab';
import { Ensemble } from 'quorate';
import { afterAll, expect, test } from 'vitest';

const machine = defineMachine({ name: 'nothing', initial: () => ({}), commands: {} });
const ensemble = await Ensemble.start({ servers: 1 });
const client = await ensemble.connect();
const coordinator = await openCoordinator(ensemble);
afterAll(() => coordinator.close().then(() => ensemble.close()));

const alone = { sid: 1, dataDir: 'never-made', peers: { 1: '127.0.0.1:1' } };
const { clock } = client;
const member = { sid: 1, voters: [1], transport: new MemoryNetwork({ clock }).transport(1), storage: new MemoryStorage({ clock }) };
const [FORMAT, FLUSH, UPGRADE] = [{ formatMax: 2 }, { blockingFlush: false }, { rollingUpgradeFrom: '0.1' }];

test.each<[string, object, (options: never) => unknown]>([
  ['openCoordinator', { compatibleWith: '0.4' }, (options) => openCoordinator('memory', options)],
  ['sharedCoordinator', { compatibleWith: '0.4' }, (options) => sharedCoordinator('memory', options)],
  ['coordinator.machine', FORMAT, (options) => coordinator.machine(machine, options)],
  ['openMachine', FORMAT, (options) => openMachine(client, '/machine', machine, options)],
  ['startMachine', FORMAT, (options: object) => startMachine(machine, { ...alone, ...options })],
  ['MachineMember', FORMAT, (options: object) => new MachineMember(machine, { ...member, ...options })],
  ['MachineReplica', FORMAT, (options) => new MachineReplica(machine, {} as never, options)],
  ['startMachine', FLUSH, (options: object) => startMachine(machine, { ...alone, ...options })],
  ['startServer', FLUSH, (options: object) => startServer({ memory: true, ...options })],
  ['FileDisk.open', FLUSH, (options) => FileDisk.open('never-made', options)],
  ['ReadWriteLock', UPGRADE, (options) => new ReadWriteLock(client, '/lock', options)],
  ['LeaderSelector', UPGRADE, (options) => new LeaderSelector(client, '/leader', async () => {}, options)],
])('%s refuses %j', async (_, options, call) => {
  const refusal = (async () => call(options as never))();
  await expect(refusal).rejects.toThrow(TypeError);
  await expect(refusal).rejects.toThrow(new RegExp(`^${Object.keys(options)} is not an option of .*: remove it`));
});

const join = { name: 'shop', dataDir: 'never-made', listen: '127.0.0.1:1', members: ['127.0.0.1:1'], founders: 1 };

test.each<[string, (options: object) => unknown]>([
  ['startServer', (options) => startServer({ memory: true, client: false, ...options })],
  ["startServer's client", (options) => startServer({ memory: true, client: { port: 0, ...options } })],
  ["startServer's webSocket", (options) => startServer({ memory: true, client: false, webSocket: { port: 0, ...options } })],
  ['startMachine', (options) => startMachine(machine, { ...alone, ...options })],
  ['joinEnsemble', (options) => joinEnsemble({ ...join, ...options })],
  ['{ join }', (options) => openCoordinator({ join: { ...join, ...options } })],
  ['listen', (options) => listen(ensemble, { port: 0, ...options })],
  ['listenWebSocket', (options) => listenWebSocket(ensemble, { port: 0, ...options })],
  ['peerTransport', (options) => peerTransport(options as never)],
])('%s refuses log', async (_, call) => {
  const refusal = (async () => call({ log: console }))();
  await expect(refusal).rejects.toThrow(TypeError);
  await expect(refusal).rejects.toThrow(/^log is not an option of .*: rename it to logger$/);
});

test('quorate serve refuses --no-blocking-flush', async () => {
  const io = { stdin: new PassThrough(), stdout: new PassThrough(), stderr: new PassThrough(), stop: AbortSignal.abort() };
  expect(await main(['serve', '--memory', '--no-blocking-flush'], io)).toBe(ExitCode.USAGE);
  expect(String(io.stderr.read())).toContain('remove it, because it had no effect');
});
