/** Synchronization may take any time as long as it makes progress. */
import { VirtualClock } from '@quorate/ports';
import { type Application, type Channel, MemoryNetwork, MemoryStorage, Replica, type Run, type Sid, type Transport } from '@quorate/zab';
import { expect, test } from 'vitest';
import { BLANK, TestEnsemble } from './ensemble.js';

const TICK_MS = 100;
const INIT_LIMIT = 5;
const PIECES = 60;

/** An application whose snapshot has one piece for each payload. */
class Pieces implements Application {
  pieces: Uint8Array[] = [];
  restored = 0;

  deliver(run: Run): void {
    this.pieces.push(...run.payloads);
  }

  snapshot(): Uint8Array[] {
    return [...this.pieces];
  }

  restore(pieces: readonly Uint8Array[]): void {
    this.pieces = [...pieces];
    this.restored++;
  }

  onStatus(): void {}
}

/** A transport whose channels have room for the next piece only after a tick. */
function slow(transport: Transport, clock: VirtualClock): Transport {
  const slowed = (channel: Channel): Channel => ({
    send: (message) => channel.send(message),
    awaitRoom: (ready) => void clock.setTimer(TICK_MS, () => channel.awaitRoom(ready)),
    close: () => channel.close(),
  });
  return {
    start: (handler) => transport.start({ ...handler, onChannel: (from, channel) => handler.onChannel(from, slowed(channel)) }),
    notify: (to, notification) => transport.notify(to, notification),
    open: (to, handler) => transport.open(to, handler),
    stop: () => transport.stop(),
  };
}

test.each([
  ['that the leader needs for its quorum', [1, 2]],
  ['of a leader that serves', [1, 2, 3]],
] as const)('Rule 33: a follower %s gets a snapshot that takes many initLimits', (_, voters) => {
  const clock = new VirtualClock();
  const network = new MemoryNetwork({ clock });
  const storages = new Map(voters.map((sid) => [sid as Sid, new MemoryStorage({ clock }).format({ ensembleId: 'test' })]));
  const start = (sid: Sid, among: readonly Sid[]): { readonly replica: Replica; readonly application: Pieces } => {
    const application = new Pieces();
    const replica = new Replica({
      sid,
      config: { version: 0, voters: among },
      transport: slow(network.transport(sid), clock),
      storage: storages.get(sid) as MemoryStorage,
      clock,
      application,
      tickTimeMs: TICK_MS,
      initLimit: INIT_LIMIT,
      syncLimit: 2,
      snapshotEvery: PIECES / 3,
      limits: { committedLogTxns: 0 },
    });
    replica.start();
    return { replica, application };
  };
  // The other servers write the history without the last one.
  const late = voters.length as Sid;
  const first = voters.slice(0, -1).map((sid) => start(sid, voters.slice(0, -1)));
  clock.advance(10 * TICK_MS);
  const leader = first.find(({ replica }) => replica.isServingLeader)?.replica as Replica;
  for (let i = 0; i < PIECES; i++) {
    leader.propose(Uint8Array.of(i));
    clock.advance(1);
  }
  clock.advance(10 * TICK_MS);
  for (const { replica } of first) replica.stop();

  const servers = voters.map((sid) => start(sid, voters));
  const joined = servers[late - 1] as (typeof servers)[number];
  clock.advance((PIECES - 5) * TICK_MS);
  expect(joined.replica.status.serving).toBe(false);
  clock.advance(15 * TICK_MS);
  expect(joined.replica.status.serving).toBe(true);
  expect(joined.application.restored).toBe(1);
  expect(joined.application.pieces).toEqual(Array.from({ length: PIECES }, (_piece, i) => Uint8Array.of(i)));
});

test('a server with an empty store may take several heartbeats to join the epoch that gives it a vote', () => {
  const ensemble = new TestEnsemble([1, 2, 3]);
  ensemble.start(1);
  ensemble.start(2);
  const leader = ensemble.elect();
  ensemble.start(3, BLANK);
  ensemble.run();
  ensemble.hold(3);
  for (let heartbeat = 0; heartbeat < 3; heartbeat++) {
    ensemble.fire(leader, 'tick');
    ensemble.run();
  }
  while (ensemble.heldOrders(3).length > 0) {
    ensemble.flush(3);
    ensemble.run();
  }
  expect(ensemble.peer(3).status).toMatchObject({ epoch: 2, serving: true, votes: true });
});

test('an ensemble is founded although opening a channel takes two ticks', () => {
  const clock = new VirtualClock();
  const network = new MemoryNetwork({ clock });
  const config = { version: 0, voters: [1, 2, 3] };
  const replicas = config.voters.map((sid) => {
    const transport = network.transport(sid);
    const open = transport.open.bind(transport);
    transport.open = (to, handler) => {
      const channel = open(to, handler);
      const send = channel.send.bind(channel);
      const opensAtMs = clock.now() + 2 * TICK_MS;
      channel.send = (message) => void clock.setTimer(Math.max(0, opensAtMs - clock.now()), () => send(message));
      return channel;
    };
    const parts = { transport, clock, storage: new MemoryStorage({ clock }), application: new Pieces() };
    return new Replica({ sid, config, tickTimeMs: TICK_MS, founding: { id: '0'.repeat(12) }, ...parts });
  });
  for (const replica of replicas) replica.start();
  clock.advance(200 * TICK_MS);
  expect(replicas.map(({ status }) => status.serving && status.votes)).toEqual([true, true, true]);
});
