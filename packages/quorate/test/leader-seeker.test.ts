/** A client whose connector can find the leader. */
import { expect, onTestFinished, test } from 'vitest';
import { Client, type Connector, Ensemble, SeededRandom, VirtualClock } from '../src/index.js';
import { settle } from './virtual-time.js';

const TIMEOUT_MS = 3_600;

async function start(seed: number, { isAtLeader = false } = {}) {
  const [clock, random] = [new VirtualClock(), new SeededRandom(seed)];
  const ensemble = await settle(clock, Ensemble.start({ servers: 3, clock, random }));
  onTestFinished(() => ensemble.close());
  const inner = ensemble.connector();
  /** `sids` are the servers that the client has dialled. The frozen one hears nothing. */
  const seen = { sids: [] as number[], searches: 0, frozen: undefined as number | undefined };
  const connector: Connector = {
    servers: 3,
    connect(index, handler) {
      seen.sids.push(index + 1);
      const connection = inner.connect(index, handler);
      return { send: (message) => seen.frozen !== index + 1 && connection.send(message), close: () => connection.close() };
    },
    findLeader(_epoch, done) {
      seen.searches++;
      clock.setTimer(1, () => done(ensemble.leader === undefined ? undefined : ensemble.leader - 1));
    },
  };
  const firstServer = isAtLeader ? (ensemble.leader as number) - 1 : undefined;
  const client = await settle(clock, Client.connect({ connector, clock, random, firstServer, sessionTimeoutMs: TIMEOUT_MS }));
  onTestFinished(() => settle(clock, client.close()));
  /** Writes for a while, and fails if a write does. */
  const write = async (ms: number): Promise<void> => {
    for (const endMs = clock.now() + ms; clock.now() < endMs; clock.advance(50))
      await settle(clock, client.setData('/', '', { retry: false }));
  };
  return { clock, ensemble, client, seen, write };
}

test.each([1, 2, 3])('moves to the leader of each epoch, and no call fails (seed %i)', async (seed) => {
  const { clock, ensemble, seen, write } = await start(seed);
  for (let epochs = 1; epochs <= 3; epochs++) {
    await write(5_000);
    expect([seen.sids.at(-1), seen.searches]).toEqual([ensemble.leader, epochs]);
    await settle(clock, ensemble.handOver());
  }
});

test('does not search if it has started at the leader', async () => {
  const { ensemble, seen, write } = await start(1, { isAtLeader: true });
  await write(5_000);
  expect([seen.sids, seen.searches]).toEqual([[ensemble.leader], 0]);
});

test.each([1, 2, 3, 4, 5, 6])('leaves a frozen leader within its lease, and does not come back (seed %i)', async (seed) => {
  const { clock, ensemble, client, seen, write } = await start(seed);
  void client.leaseSignal;
  await write(3_000 + 200 * seed);
  const lease = client.leaseSignal;
  seen.frozen = ensemble.leader;
  seen.sids.length = 0;
  clock.advance(3 * TIMEOUT_MS);
  await write(3_000);
  expect([lease.aborted, seen.sids.length, seen.sids.includes(seen.frozen as number)]).toEqual([false, 1, false]);
});

test('keeps its usual patience with a follower', async () => {
  const { clock, ensemble, client, seen, write } = await start(1, { isAtLeader: true });
  await write(100);
  seen.frozen = ensemble.leader;
  await expect(write(1)).rejects.toMatchObject({ cause: { message: expect.stringContaining('the leader has not answered') } });
  await write(100);
  seen.frozen = seen.sids.at(-1);
  client.exists('/').catch(() => {});
  clock.advance(TIMEOUT_MS / 2);
  expect(seen.sids).toHaveLength(2);
  seen.frozen = undefined;
  clock.advance(TIMEOUT_MS / 2);
});
