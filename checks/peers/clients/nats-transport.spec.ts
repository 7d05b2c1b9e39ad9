/** The example medium over a real `nats-server`, which is killed in some of the tests. */
import { randomUUID } from 'node:crypto';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { realClock, realRandom } from '@quorate/ports';
import { transportSuite } from '@quorate/testkit';
import { checkTransport } from '@quorate/testkit/fast-check';
import { framed, multiplexed, type Sid } from '@quorate/zab';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { NatsServer } from '../../../examples/src/messaging/nats-server.ts';
import { natsMedium } from '../../../examples/src/own-transport/nats-medium.ts';

const server = await NatsServer.start();
afterAll(() => server[Symbol.asyncDispose]());

const CONNECTION = { servers: server.address, maxReconnectAttempts: -1, reconnectTimeWait: 20, reconnectJitter: 0 };

async function world() {
  const ensemble = randomUUID();
  const connections = await Promise.all([1, 2, 3].map(() => connect(CONNECTION)));
  const natsOf = (sid: Sid) => connections[sid - 1] as NatsConnection;
  return {
    transport(sid: Sid) {
      const ports = { sid, clock: realClock, random: realRandom };
      return framed(multiplexed(natsMedium(natsOf(sid)), { name: ensemble, ...ports }), ports);
    },
    // A round trip to the broker proves that it has the subscription.
    ready: (sid: Sid) => vi.waitFor(() => natsOf(sid).flush(), 20_000),
    reconfigures: true,
    breakMedium: () => server.kill(),
    mendMedium: () => server.restart(),
    close: async () => void (await Promise.all(connections.map((nats) => nats.close()))),
  };
}

transportSuite({ describe, test, world, runs: 1, timeoutMs: 20_000 });

test('random steps break no rule', async () => {
  const { unreached } = await checkTransport({ world, runs: 20, seed: 1, timeoutMs: 20_000 });
  expect(unreached).not.toContain('a broken medium');
});
