import { VirtualClock } from '@quorate/ports';
import type { Zxid } from '@quorate/protocol';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { Channel, ChannelHandler, Message, Transport } from '../../src/index.js';
import { HELD_TXNS_MAX, HOLD_MS, paced, STREAK_MIN } from '../../src/wire/paced.js';

const NOTHING = new Uint8Array();

/** A leader's end of one learner's channel. */
class Scene {
  readonly clock = new VirtualClock();
  /** The messages that have reached the network. */
  readonly passed: { readonly message: Message; readonly atMs: number }[] = [];
  readonly sent: { readonly message: Message; readonly atMs: number }[] = [];
  readonly transport: Transport;
  channel!: Channel;
  learner!: ChannelHandler;
  #zxid = 0 as Zxid;

  constructor(streakMin?: number) {
    const network: Channel = { send: (message) => this.passed.push({ message, atMs: this.clock.now() }), awaitRoom() {}, close() {} };
    const inner: Transport = {
      start: (handler) => {
        this.learner = handler.onChannel(2, network);
      },
      open: () => network,
      notify() {},
      stop() {},
    };
    this.transport = paced(inner, this.clock, streakMin);
    this.transport.start({
      onNotification() {},
      onChannel: (_from, channel) => {
        this.channel = channel;
        return { onMessage() {}, onClose() {} };
      },
    });
  }

  /** The types of the messages that wait. */
  get held(): string[] {
    return this.sent.slice(this.passed.length).map(({ message }) => message.type);
  }

  send(message: Message): void {
    this.sent.push({ message, atMs: this.clock.now() });
    this.channel.send(message);
  }

  /** Proposes and commits runs, with or without this learner's ACK. */
  write(count: number, { acks = true, pauseMs = 0, txns = 1 } = {}): this {
    for (let run = 0; run < count; run++) {
      this.clock.advance(pauseMs);
      this.send({ type: 'PROPOSAL', run: { zxid: (this.#zxid + 1) as Zxid, payloads: Array(txns).fill(NOTHING) } });
      this.#zxid = (this.#zxid + txns) as Zxid;
      if (acks) this.learner.onMessage({ type: 'ACK', zxid: this.#zxid });
      this.send({ type: 'COMMIT', zxid: this.#zxid });
    }
    return this;
  }
}

const LONG = 4 * STREAK_MIN;

test('nothing waits after a few writes, or among writes with pauses', () => {
  expect(new Scene().write(STREAK_MIN - 1, { acks: false }).held).toEqual([]);
  expect(new Scene().write(LONG, { acks: false, pauseMs: 3 }).held).toEqual([]);
  expect(new Scene().write(100 * LONG).write(1, { pauseMs: 100 }).held).toEqual([]);
});

test('in a streak, the COMMIT for a needed follower travels with the next proposal', () => {
  expect(new Scene().write(LONG).held).toEqual(['COMMIT']);
});

test('proposals wait while the quorum does without the follower, and no longer once it needs it', () => {
  const scene = new Scene().write(LONG).write(2, { acks: false });
  expect(scene.held).toEqual(['COMMIT', 'PROPOSAL', 'COMMIT']);
  expect(scene.write(2).held).toEqual(['COMMIT']);
});

test('a streak sets a timer every few milliseconds, and that sends no COMMIT early', () => {
  const scene = new Scene().write(LONG);
  const setTimer = vi.spyOn(scene.clock, 'setTimer');
  for (let write = 0; write < 80; write++) {
    scene.write(1).clock.advance(HOLD_MS / 16);
    expect(scene.held).toEqual(['COMMIT']);
  }
  expect(setTimer).toHaveBeenCalledTimes(5);
});

test('many txns do not wait', () => {
  expect(new Scene().write(LONG, { acks: false, txns: HELD_TXNS_MAX }).held).toEqual(['COMMIT']);
});

test.each<Message>([
  { type: 'REQUEST', payload: NOTHING },
  { type: 'SYNC', tag: 1 },
])('a follower that has sent $type gets everything at once', (message) => {
  const scene = new Scene().write(LONG, { acks: false });
  scene.learner.onMessage(message);
  expect(scene.write(1, { acks: false }).held).toEqual([]);
});

test('every message arrives in order and in time, however the channel ends', async () => {
  const write = fc.record({ acks: fc.boolean(), pauseMs: fc.constantFrom(0, 0, 0, 0.5, 3, 50), txns: fc.constantFrom(1, 1, 30, 1_000) });
  const steps = fc.array(fc.oneof({ weight: 8, arbitrary: write }, fc.constantFrom('ping', 'ask', 'room')), { maxLength: 60, size: 'max' });
  await fc.assert(
    fc.property(fc.nat(3), steps, fc.constantFrom('wait', 'close', 'stop'), (streakMin, script, end) => {
      const scene = new Scene(streakMin);
      for (const step of script) {
        if (step === 'ping') scene.send({ type: 'PING', round: 1, payload: NOTHING });
        else if (step === 'ask') scene.learner.onMessage({ type: 'REQUEST', payload: NOTHING });
        else if (step === 'room') scene.channel.awaitRoom(() => {});
        else scene.write(1, step);
        if (step === 'ping' || step === 'room') expect(scene.held).toEqual([]);
      }
      if (end === 'wait') scene.clock.advance(HOLD_MS);
      else if (end === 'close') scene.channel.close();
      else scene.transport.stop();
      expect(scene.passed.map(({ message }) => message)).toEqual(scene.sent.map(({ message }) => message));
      expect(scene.passed.filter(({ atMs }, at) => atMs > (scene.sent[at]?.atMs as number) + HOLD_MS)).toEqual([]);
      expect(scene.clock.nextDue()).toBeUndefined();
    }),
  );
});
