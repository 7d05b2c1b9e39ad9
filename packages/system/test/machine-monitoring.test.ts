import { defineMachine, type MachineMember, type MemberStatus, openMachine } from '@quorate/machine';
import { AggregatorRegistry, Gauge, Registry } from 'prom-client';
import { Ensemble } from 'quorate';
import { describe, expect, test, vi } from 'vitest';
import { MachineSite, QUIET } from '../../../checks/harness/machine-site.ts';

const WAIT = { timeout: 20_000 };

const alarm = defineMachine({
  name: 'alarm',
  initial: () => ({ rung: 0 }),
  commands: {
    ring: (state) => ++state.rung,
    set(_state, _args: undefined, { after, emit }) {
      after(3_600_000, 'ring');
      emit('set');
    },
    fail() {
      throw new Error('no');
    },
  },
});

const linesOf = async (registry: Pick<Registry, 'metrics'>) => (await registry.metrics()).split('\n');

describe('a registry', () => {
  test('shows several machines, until each is closed', async () => {
    await using site = new MachineSite();
    await using ensemble = await Ensemble.start({ servers: 1 });
    const registry = new Registry();
    const { replica: member } = await site.alone(alarm, { registry, snapshotEvery: 2 });
    const client = await ensemble.connect();
    const [one, two] = await Promise.all([1, 2].map(() => openMachine(client, '/alarm', alarm, { registry, segmentBytes: 1 })));
    await vi.waitFor(() => expect(member.status.format).toBe(2), WAIT);
    await Promise.allSettled([member.submit('set'), member.submit('fail'), one?.submit('ring'), two?.submit('ring')]);
    await member.read(({ rung }) => rung);
    const [own, shared] = ['{machine="alarm",sid="1"', '{machine="alarm",path="/alarm"'];
    const expected = [
      `quorate_machine_submit_seconds_count${own},outcome="ok"} 1`,
      `quorate_machine_submit_seconds_bucket${own},outcome="error",le="+Inf"} 1`,
      `quorate_machine_submit_seconds_count${shared},outcome="ok"} 2`,
      `quorate_machine_read_seconds_bucket${own},outcome="ok",le="30"} 1`,
      ...['connected', 'leader', 'timers', 'effects', 'version'].map((name) => `quorate_machine_${name}${own}} 1`),
      `quorate_machine_connected${shared}} 1`,
      `quorate_machine_applied_index${own}} 2`,
      `quorate_machine_lag_seconds${shared}} 0`,
      `quorate_machine_lag_bytes${own}} 0`,
      ...[own, shared].flatMap((labels) =>
        ['snapshots_total', 'state_bytes'].map((name) => expect.stringMatching(`^quorate_machine_${name}\\${labels}} [1-9]`)),
      ),
    ];
    await vi.waitFor(async () => expect(await linesOf(registry)).toEqual(expect.arrayContaining(expected)), WAIT);
    await member.close();
    expect(await registry.metrics()).not.toContain(own);
    expect(await registry.metrics()).toContain(shared);
    await Promise.all([one?.close(), two?.close()]);
    expect(await registry.metrics()).not.toContain('alarm');
  });

  test("works with prom-client's OpenMetrics, aggregation and reset", async () => {
    await using site = new MachineSite();
    const registry = new Registry();
    const { replica } = await site.alone(alarm, { registry });
    await replica.submit('ring');
    const count = 'quorate_machine_submit_seconds_count{machine="alarm",sid="1",outcome="ok"}';
    const worker = await registry.getMetricsAsJSON();
    expect(await linesOf(AggregatorRegistry.aggregate([worker, worker]))).toEqual(
      expect.arrayContaining([`${count} 2`, 'quorate_machine_connected{machine="alarm",sid="1"} 1']),
    );
    registry.resetMetrics();
    registry.setContentType(Registry.OPENMETRICS_CONTENT_TYPE as never);
    expect(await linesOf(registry)).toEqual(
      expect.arrayContaining([`${count} 0`, 'quorate_machine_snapshots_total{machine="alarm",sid="1"} 0']),
    );
  });

  test('is refused if it is none, or has a metric of the same name', async () => {
    await using site = new MachineSite();
    await expect(site.alone(alarm, { registry: {} as never })).rejects.toThrow('registry must be a Registry of prom-client');
    const registry = new Registry();
    registry.registerMetric(new Gauge({ name: 'quorate_machine_timers', help: 'mine', registers: [] }));
    await expect(site.alone(alarm, { registry })).rejects.toThrow("quorate_machine_timers that is not Quorate's");
    expect(await registry.metrics()).not.toContain('alarm');
  });
});

describe('onStatus', () => {
  test('tells a member of each leader and of its end, whatever another listener throws', async () => {
    await using site = new MachineSite();
    const warn = vi.fn();
    const group = await site.group(1, 2, 3);
    const members = await Promise.all(group.map((options) => site.start(alarm, { ...options, logger: { ...QUIET, warn } })));
    await Promise.all(members.map((member) => member.ready()));
    const leader = members.find(({ status }) => status.leader === status.sid) as MachineMember;
    const follower = members.find((member) => member !== leader) as (typeof members)[number];
    const [seen, removed] = [[] as MemberStatus[], vi.fn()];
    follower.onStatus(() => JSON.parse('{'));
    follower.onStatus(() => Promise.reject(new Error('later')));
    follower.onStatus((status) => seen.push(status));
    follower.onStatus(removed)();
    leader.handOver(follower.status.sid);
    await vi.waitFor(() => expect(seen.at(-1)).toMatchObject({ connected: true, leader: follower.status.sid }), WAIT);
    expect(await follower.submit('ring')).toBe(1);
    await follower.close();
    await vi.waitFor(() => expect(seen.at(-1)).toMatchObject({ connected: false, leader: undefined }), WAIT);
    expect(removed).not.toHaveBeenCalled();
    for (const text of [/onStatus.*JSON/, /onStatus.*later/])
      expect(warn).toHaveBeenCalledWith(expect.anything(), expect.stringMatching(text));
  });

  test('tells a replica of its connection, and not of commands', async () => {
    await using ensemble = await Ensemble.start({ servers: 1 });
    await using replica = await openMachine(await ensemble.connect(), '/alarm', alarm);
    await vi.waitFor(() => expect(replica.status.format).toBe(2), WAIT);
    const seen: boolean[] = [];
    replica.onStatus(({ connected }) => seen.push(connected));
    await replica.submit('ring');
    ensemble.restart(ensemble.crash());
    await vi.waitFor(() => expect(seen).toEqual([false, true]), WAIT);
    expect(() => replica.onStatus('no' as never)).toThrow('a listener must be a function');
  });
});

test('without a logger, warnings and failures of a replica are process warnings', async () => {
  using emitted = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const warnings = (text: string) => emitted.mock.calls.filter(([message]) => String(message).includes(text));
  await using site = new MachineSite();
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect();
  const replicas = [(await site.alone(alarm, { logger: undefined })).replica, await openMachine(client, '/alarm', alarm)];
  for (const [at, replica] of replicas.entries()) {
    const remove = replica.handle('set', () => Promise.reject(new Error(`refusal ${at}`)));
    await replica.submit('set');
    await vi.waitFor(() => expect(warnings(`refusal ${at}`)).not.toEqual([]), WAIT);
    remove();
  }
  await client.delete('/alarm/head');
  await replicas[1]?.ended;
  expect(warnings('head is missing')).toHaveLength(1);
});
