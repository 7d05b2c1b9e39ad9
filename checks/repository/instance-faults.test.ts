/** The faults that a user's test gives to one instance, and the limits of virtual time. */
import { connect, listen } from '@quorate/node';
import { type Coordinator, type CoordinatorOptions, openCoordinator, type Where } from '@quorate/service';
import { type VirtualEnsemble, type VirtualEnsembleOptions, virtualEnsemble } from '@quorate/testkit';
import { type Stage, underFaults } from '@quorate/testkit/fast-check';
import { Client, CreateMode, Ensemble, MemoryNetwork, realClock } from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

const SESSION_MS = 6_000;

async function start(options?: VirtualEnsembleOptions): Promise<VirtualEnsemble> {
  const ensemble = await virtualEnsemble(options);
  onTestFinished(() => ensemble.close());
  return ensemble;
}

async function open(ensemble: VirtualEnsemble, where: Where = ensemble, options: CoordinatorOptions = {}): Promise<Coordinator> {
  const logger = { info() {}, warn() {}, error() {} };
  const coordinator = await openCoordinator(where, { sessionTimeoutMs: SESSION_MS, logger, ...options });
  onTestFinished(() => ensemble.settle(coordinator.close()));
  return coordinator;
}

/** Lets an instance lead whenever it can, and notes its terms. */
function lead(coordinator: Coordinator, name: string, events: string[]): void {
  coordinator.lead('mailer', async ({ signal }) => {
    events.push(`${name} leads`);
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    events.push(`${name} stops`);
  });
}

function ownNetwork(ensemble: VirtualEnsemble, options?: object): Promise<Client> {
  return Client.connect({ ...options, connector: ensemble.connector(), clock: ensemble.clock });
}

describe('expireSession', () => {
  test.each(['the ensemble', 'its own connect'])('ends every session of a coordinator on %s, again and again', async (place) => {
    const ensemble = await start();
    const where = place === 'the ensemble' ? ensemble : { connect: (options?: object) => ownNetwork(ensemble, options) };
    const coordinator = await open(ensemble, where);
    const bystander = await ensemble.connect();
    const events: string[] = [];
    const clients: Client[] = [];
    lead(coordinator, 'it', events);
    coordinator.forEachSession(({ client }) => void clients.push(client));
    for (let round = 0; round < 2; round++) {
      await ensemble.advance(10_000);
      expect(ensemble.expireSession(coordinator)).toBe(true);
    }
    await ensemble.advance(10_000);
    expect(events).toEqual(['it leads', 'it stops', 'it leads', 'it stops', 'it leads']);
    expect([...clients, bystander].map(({ state }) => state)).toEqual(['EXPIRED', 'EXPIRED', 'CONNECTED', 'CONNECTED']);
    await ensemble.settle(coordinator.close());
    expect(ensemble.expireSession(coordinator)).toBe(false);
  });
});

describe('cutOff', () => {
  test.each([0, 3_600_000])('stops a leader before the next begins, until heal, after a quiet time of %d ms', async (quietMs) => {
    const ensemble = await start();
    const [first, second] = [await open(ensemble), await open(ensemble)];
    const events: string[] = [];
    const clients: Client[] = [];
    lead(first, 'first', events);
    first.forEachSession(({ client }) => void clients.push(client));
    await ensemble.settle();
    lead(second, 'second', events);
    await ensemble.advance(quietMs);

    ensemble.cutOff(first);
    await ensemble.advance(100 * SESSION_MS);
    expect(events).toEqual(['first leads', 'first stops', 'second leads']);
    expect(clients.filter(({ state }) => state === 'CONNECTED')).toEqual([]);
    expect(first.health).toEqual({ isReady: false, reason: expect.stringContaining('cut off until ensemble.heal()') });

    ensemble.heal();
    ensemble.cutOff(second);
    await ensemble.advance(10 * SESSION_MS);
    expect(events.slice(3)).toEqual(['second stops', 'first leads']);
  });

  test('is silent: a short one only delays the requests and the events', async () => {
    const ensemble = await start();
    const [client, other] = [await ensemble.connect(), await ensemble.connect()];
    const onState = vi.fn();
    client.onState(onState);
    ensemble.cutOff(client);
    const created = client.create('/mine', '', { mode: CreateMode.EPHEMERAL });
    await ensemble.advance(1_000);
    ensemble.cutOff(client);
    expect(await other.exists('/mine')).toBeUndefined();
    ensemble.heal();
    await created;
    expect(onState).not.toHaveBeenCalled();
  });

  test('works in real time, and with a transport of the user', async () => {
    const network = new MemoryNetwork({ clock: realClock });
    const ensemble = await Ensemble.start({ servers: 1, transport: (sid) => network.transport(sid) });
    onTestFinished(() => ensemble.close());
    const [client, other] = [await ensemble.connect(), await ensemble.connect()];
    ensemble.cutOff(client);
    const late = client.create('/first', '');
    await other.create('/first', '');
    ensemble.heal();
    await expect(late).rejects.toMatchObject({ code: 'NODE_EXISTS' });
  });

  test('refuses an instance whose connections it does not make', async () => {
    const [ensemble, foreign] = [await start(), await start()];
    const own = await open(ensemble, { connect: (options) => ensemble.connect(options) });
    for (const instance of [own, await open(foreign), await foreign.connect(), undefined, 1])
      expect(() => ensemble.cutOff(instance as Client)).toThrow('cut any other off on its own network');
  });
});

describe("a user's own connect", () => {
  test('gets the timeout for each session, and no argument without one', async () => {
    const ensemble = await start();
    const where = { connect: vi.fn((options?: object) => ownNetwork(ensemble, options)) };
    const warn = vi.fn();
    const coordinator = await open(ensemble, where, { logger: { info() {}, warn, error() {} } });
    expect(warn).not.toHaveBeenCalled();
    ensemble.expireSession(coordinator);
    await ensemble.advance(10_000);
    await open(ensemble, where, { sessionTimeoutMs: undefined });
    expect(where.connect.mock.calls).toEqual([[{ sessionTimeoutMs: SESSION_MS }], [{ sessionTimeoutMs: SESSION_MS }], []]);
  });

  test('causes no warning if the servers grant another timeout', async () => {
    const ensemble = await start();
    const warn = vi.fn();
    const where = { connect: (options?: object) => ownNetwork(ensemble, options) };
    await open(ensemble, where, { sessionTimeoutMs: 3_600_000, logger: { info() {}, warn, error() {} } });
    expect(warn).not.toHaveBeenCalled();
  });

  test('may be that of an actor', async () => {
    const timeouts: number[] = [];
    const play = ({ spawn, sessionTimeoutMs }: Stage) =>
      spawn('instance', async (actor) => {
        const client = await actor.connect({ sessionTimeoutMs: sessionTimeoutMs - 1 });
        timeouts.push(sessionTimeoutMs - client.sessionTimeoutMs);
        await client.close();
      });
    await underFaults([], { play });
    expect(timeouts).toEqual([1]);
  });

  test('causes one warning if it ignores the timeout', async () => {
    const ensemble = await start();
    const warn = vi.fn();
    const where = { connect: () => ownNetwork(ensemble, { sessionTimeoutMs: 20_000 }) };
    const coordinator = await open(ensemble, where, { logger: { info() {}, warn, error() {} } });
    coordinator.forEachSession(() => {});
    await ensemble.settle();
    expect(warn.mock.calls).toEqual([[{}, expect.stringContaining('sessionTimeoutMs is 6000, but the session of connect() has 20000')]]);
  });
});

describe('advance', () => {
  test('does not wait for a task that awaits something real, and time stands still afterwards', async () => {
    const ensemble = await start();
    const coordinator = await open(ensemble);
    let answer!: () => void;
    const held = coordinator.locks.request('a', async ({ signal }) => {
      await new Promise<void>((resolve) => (answer = resolve));
      return signal.aborted;
    });
    await ensemble.advance(600_000);
    const nowMs = ensemble.clock.now();
    setTimeout(answer, 1);
    expect([await held, ensemble.clock.now()]).toEqual([false, nowMs]);
  });

  test('expires the session of a client that comes through a port', async () => {
    const ensemble = await start();
    const listener = await listen(ensemble, { port: 0 });
    onTestFinished(() => listener.close());
    const real = await connect(listener.address, { sessionTimeoutMs: 40_000 });
    onTestFinished(() => real.close());
    await real.create('/real', '', { mode: CreateMode.EPHEMERAL });
    await ensemble.advance(120_000);
    expect(await (await ensemble.connect()).exists('/real')).toBeUndefined();
  });
});
