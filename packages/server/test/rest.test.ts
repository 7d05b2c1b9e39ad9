/** A lone server leaves out its ticks. No session may notice that. */
import { type Timer, VirtualClock } from '@quorate/ports';
import { OPEN_ACL_UNSAFE, OpCode, Xid } from '@quorate/protocol/internal';
import type { Transport } from '@quorate/zab';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { REST_MS } from '../src/ticker.ts';
import { RecordedClient } from './support/recorded-client.ts';
import { TestEnsemble, TICK_MS } from './support/test-ensemble.ts';

const TIMEOUT_MS = 5_000;

/** A clock whose process can stand still: time passes, and no timer fires. */
class StallingClock extends VirtualClock {
  #stalledUntilMs = 0;

  override setTimer(delayMs: number, task: () => void): Timer {
    let timer = super.setTimer(delayMs, () => {
      if (this.now() < this.#stalledUntilMs) timer = super.setTimer(this.#stalledUntilMs - this.now(), task);
      else task();
    });
    return { cancel: () => timer.cancel() };
  }

  stall(ms: number): void {
    this.#stalledUntilMs = this.now() + ms;
    this.advance(ms);
  }
}

function lone(clock = new VirtualClock()): TestEnsemble {
  return new TestEnsemble(1, { maxSessionTimeoutMs: 4 * TIMEOUT_MS, onSplitSign() {} }, clock).ready();
}

const ping = (client: RecordedClient): void => void client.send({ type: OpCode.ping }, Xid.ping);
const isOpen = (ensemble: TestEnsemble, { sessionId }: RecordedClient): boolean => new Map(ensemble.leader.sessions).has(sessionId);

test('an idle lone server wakes about once a second', () => {
  const ensemble = lone();
  const client = ensemble.client(ensemble.leader, { timeOut: TIMEOUT_MS });
  ensemble.run(REST_MS);
  let wakeUps = 0;
  for (let pings = 0; pings < 30; pings++) {
    ping(client);
    ensemble.settle();
    const untilMs = ensemble.clock.now() + TIMEOUT_MS / 3;
    for (; (ensemble.clock.nextDue() as number) <= untilMs; wakeUps++)
      ensemble.run((ensemble.clock.nextDue() as number) - ensemble.clock.now());
    ensemble.run(untilMs - ensemble.clock.now());
  }
  expect(isOpen(ensemble, client)).toBe(true);
  expect(wakeUps).toBeLessThanOrEqual(70);
});

test('a session expires within three ticks after its timeout, whenever its client was last heard', async () => {
  const sessions = fc.integer({ min: 2 * TICK_MS, max: 2 * TIMEOUT_MS });
  const shares = fc.array(fc.double({ min: 0, max: 0.99, noNaN: true }), { maxLength: 6 });
  await fc.assert(
    fc.property(fc.nat(3 * REST_MS), sessions, shares, (idleMs, timeOut, pauses) => {
      const ensemble = lone();
      ensemble.run(idleMs);
      const client = ensemble.client(ensemble.leader, { timeOut });
      for (const share of pauses) {
        ensemble.run(Math.floor(share * timeOut));
        ping(client);
      }
      ensemble.run(timeOut);
      expect(isOpen(ensemble, client)).toBe(true);
      ensemble.run(3 * TICK_MS);
      expect(isOpen(ensemble, client)).toBe(false);
    }),
  );
});

test('a stall in the second half of a silence restarts the timeout', async () => {
  await fc.assert(
    fc.property(fc.nat(REST_MS), fc.integer({ min: TIMEOUT_MS / 2, max: TIMEOUT_MS - TICK_MS }), (idleMs, silentMs) => {
      const clock = new StallingClock();
      const ensemble = lone(clock);
      ensemble.run(idleMs);
      const client = ensemble.client(ensemble.leader, { timeOut: TIMEOUT_MS });
      ensemble.run(silentMs);
      clock.stall(3 * TICK_MS);
      ensemble.run(TIMEOUT_MS - TICK_MS);
      expect(isOpen(ensemble, client)).toBe(true);
    }),
  );
});

test('a connection without a handshake ends the rest, and is closed on time', () => {
  const ensemble = new TestEnsemble(1, { maxSessionTimeoutMs: 4 * TICK_MS }).ready();
  ensemble.run(5 * REST_MS - ensemble.clock.now());
  const close = vi.fn();
  void new RecordedClient(ensemble.leader, { close });
  ensemble.run(6 * TICK_MS);
  expect(close).toHaveBeenCalled();
});

test('an empty container is deleted at the next check, whenever that falls', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 3 * TICK_MS, max: 3 * REST_MS }), (containerCheckIntervalMs) => {
      const ensemble = new TestEnsemble(1, { containerCheckIntervalMs, maxSessionTimeoutMs: 4 * TIMEOUT_MS }).ready();
      const client = ensemble.client(ensemble.leader, { timeOut: 4 * TIMEOUT_MS });
      client.send({ type: OpCode.createContainer, path: '/box', data: new Uint8Array(), acl: OPEN_ACL_UNSAFE, flags: 4 });
      client.create('/box/item');
      client.delete('/box/item');
      ensemble.settle();
      expect(ensemble.leader.tree.find('/box')).toBeDefined();
      ensemble.run(containerCheckIntervalMs + TICK_MS);
      expect(ensemble.leader.tree.find('/box')).toBeUndefined();
    }),
  );
});

test.each([
  ['a learner connects', ({ network }: TestEnsemble) => void stranger(network).open(1, { onMessage() {}, onClose() {} })],
  ['its members may change', ({ leader }: TestEnsemble) => leader.recordConfig()],
])('the heartbeat of a lone leader resumes when %s', (_, change) => {
  const ensemble = lone();
  ensemble.run(REST_MS);
  let beats = 0;
  ensemble.onEffect = (_sid, effect) => void (beats += Number(effect.type === 'setTimer' && effect.name === 'tick'));
  ensemble.run(REST_MS);
  expect(beats).toBe(0);
  change(ensemble);
  ensemble.run(2 * TICK_MS);
  expect(beats).toBeGreaterThan(2);
});

function stranger(network: TestEnsemble['network']): Transport {
  const transport = network.transport(2);
  transport.start({ onNotification() {}, onChannel: () => ({ onMessage() {}, onClose() {} }) });
  return transport;
}
