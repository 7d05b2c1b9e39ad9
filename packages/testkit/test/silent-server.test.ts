/** The silent loss of any one server costs no client its session or its lease. */
import { Client } from '@quorate/client';
import { randomBelow, SeededRandom } from '@quorate/ports';
import { type Sid, safeSessionTimeoutMs } from '@quorate/zab/internal';
import { describe, expect, test } from 'vitest';
import { ScenarioSimulator } from '../src/scenario/scenario-simulator.js';
import { simulatedConnector } from '../src/scenario/simulated-servers.js';
import { steadyKnobs } from '../src/schedules/run-schedule.js';
import { bothWays } from '../src/world/sim-network.js';

interface Times {
  readonly tickTimeMs: number;
  readonly syncLimit: number;
  readonly sessionTimeoutMs: number;
}

const SIDS = [1, 2, 3];
const MOMENTS = 10;
const HOLDERS = 12;
const IDLERS = 6;
const DELAYS = { latencyMaxMs: 5, flushMinMs: 30, flushMaxMs: 60 };

const FAULTS = {
  'without power': ({ network }, sid) => network.cut(bothWays([sid], [...SIDS, 'clients'])),
  frozen: ({ ensemble }, sid) => ensemble.process(sid)?.pause(),
  'cut off from its peers': ({ network }, sid) => network.cut(bothWays([sid], SIDS)),
  'cut off from one peer': ({ network }, sid) => network.cut(bothWays([sid], [(sid % 3) + 1])),
} satisfies Record<string, (world: ScenarioSimulator, sid: Sid) => void>;

/** Three servers and their clients. The seed decides the phase of each one's timers. */
class Scene {
  readonly world: ScenarioSimulator;
  readonly clients: Client[] = [];
  readonly losses: string[] = [];

  constructor({ tickTimeMs, syncLimit, sessionTimeoutMs }: Times, seed: number) {
    const times = { tickTimeMs, syncLimit, sessionTimeoutTicks: sessionTimeoutMs / tickTimeMs };
    this.world = new ScenarioSimulator({ knobs: { ...steadyKnobs([], {}), ...DELAYS, ...times, seed }, eventsKept: 1, record: false });
    const { clock, ensemble } = this.world;
    const random = new SeededRandom(seed);
    for (const sid of SIDS) {
      ensemble.start(sid);
      clock.advance(randomBelow(random, tickTimeMs));
    }
    clock.advance(3 * tickTimeMs);
    for (let index = 0; index < HOLDERS + IDLERS; index++) {
      const connector = simulatedConnector(this.world, 'clients');
      const client = new Client({ connector, clock, random, sessionTimeoutMs, firstServer: index % 3 });
      clock.advance(200 + randomBelow(random, sessionTimeoutMs / 20));
      if (index >= IDLERS) this.#hold(client);
      this.clients.push(client);
    }
    clock.advance(tickTimeMs - (clock.now() % tickTimeMs) + (seed * tickTimeMs) / MOMENTS / 2);
  }

  #hold({ leaseSignal }: Client): void {
    expect(leaseSignal.aborted).toBe(false);
    leaseSignal.addEventListener('abort', () => this.losses.push(leaseSignal.reason.message));
  }

  /** Lets every second client write. A write whose leader is lost costs its connection. */
  write(): void {
    for (const client of this.clients.filter((_, index) => index % 2 === 0)) client.setData('/', '', { retry: false }).catch(() => {});
  }

  expectNoLoss(when: string): void {
    expect(this.losses, when).toEqual([]);
    expect(new Set(this.clients.map(({ state }) => state)), when).toEqual(new Set(['CONNECTED']));
  }
}

function withLeastSession(tickTimeMs: number, syncLimit: number): Times {
  return { tickTimeMs, syncLimit, sessionTimeoutMs: safeSessionTimeoutMs({ tickTimeMs, syncLimit, initLimit: 10 }) };
}

const USUAL = { tickTimeMs: 2_000, syncLimit: 5, sessionTimeoutMs: 10_000 };

describe.each([
  ['the usual zoo.cfg', USUAL],
  ['the image', { ...USUAL, syncLimit: 2 }],
  ['join', { ...USUAL, tickTimeMs: 500 }],
  ['a long syncLimit, and the session that the doctor advises', withLeastSession(2_000, 15)],
])('with the times of %s', (_, times) => {
  test.each(Object.entries(FAULTS))('nothing is lost if any server is %s at any moment', (_name, fail) => {
    for (const sid of SIDS)
      for (let moment = 0; moment < MOMENTS; moment += times === USUAL ? 1 : 3) {
        const scene = new Scene(times, moment);
        fail(scene.world, sid);
        scene.write();
        scene.world.clock.advance(2 * times.sessionTimeoutMs);
        scene.expectNoLoss(`server ${sid}, moment ${moment}`);
      }
  });
});

test('the clients of a follower keep their connections while a frozen leader is replaced', () => {
  for (let moment = 0; moment < MOMENTS; moment++) {
    const scene = new Scene(USUAL, moment);
    const leader = scene.world.ensemble.leader as Sid;
    const atFollowers = scene.clients.filter((_, index) => index >= IDLERS && SIDS[index % 3] !== leader);
    for (const client of atFollowers) client.onState((state) => scene.losses.push(state));
    FAULTS.frozen(scene.world, leader);
    scene.world.clock.advance(USUAL.sessionTimeoutMs);
    scene.expectNoLoss(`moment ${moment}`);
  }
});

test.each(SIDS)('pauses of 2 s at server %d cost no election and no connection', (sid) => {
  const scene = new Scene(USUAL, sid);
  const { ensemble, clock } = scene.world;
  const before = ensemble.server(sid)?.status;
  for (const client of scene.clients) client.onState((state) => scene.losses.push(state));
  for (let pauses = 0; pauses < 20; pauses++) {
    ensemble.process(sid)?.pause();
    clock.advance(2_000);
    ensemble.process(sid)?.resume();
    clock.advance(1_050);
  }
  scene.expectNoLoss('after the pauses');
  expect(ensemble.server(sid)?.status).toBe(before);
});
