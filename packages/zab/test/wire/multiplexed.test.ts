import { SeededRandom, VirtualClock } from '@quorate/ports';
import { type ByteChannel, type ByteChannelHandler, framed, type Medium, type MultiplexedOptions, multiplexed } from '@quorate/zab';
import * as fc from 'fast-check';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { DirectMedium } from '../../../../checks/harness/direct-medium.ts';
import { QUEUE_BYTES_MAX } from '../../src/wire/multiplexed/packet-channel.js';
import { WINDOW_BYTES } from '../../src/wire/send-window.js';

/** A channel from a client to server 1. */
function connected(options: Partial<MultiplexedOptions> = {}, change: (medium: DirectMedium) => Partial<Medium> = () => ({})) {
  const [clock, random, medium] = [new VirtualClock(), new SeededRandom(1), new DirectMedium()];
  const seen = { errors: [] as string[], closes: [] as string[], arrived: [] as Uint8Array[], accepted: [] as ByteChannel[] };
  const shared = { name: 'n', clock, random, onError: ({ message }: Error) => void seen.errors.push(message), ...options };
  function startServer() {
    const server = multiplexed(medium, { ...shared, sid: 1 });
    server.start((accepted) => {
      seen.accepted.push(accepted);
      return { onBytes: (bytes) => seen.arrived.push(bytes), onClose: () => seen.closes.push('server') };
    });
    return server;
  }
  const server = startServer();
  const client = multiplexed({ ...medium, ...change(medium) }, shared);
  client.start(() => (options.sid === undefined ? expect.unreachable() : { onBytes() {}, onClose() {} }));
  const channel = client.open(1, { onBytes() {}, onClose: () => seen.closes.push('client') });
  clock.advance(0);
  return { ...seen, clock, medium, server, client, channel, startServer };
}

const sizes = fc.integer({ min: 0, max: 19 }).chain((bits) => fc.integer({ min: 0, max: 2 ** bits }));
const pattern = (length: number, seed: number): Uint8Array => Buffer.alloc(length, `${seed} pattern`);

test('all bytes before a close arrive, in packets of the given size, also if each packet is repeated', async () => {
  const property = fc.property(
    fc.array(sizes),
    fc.constantFrom(256, 16_384, 2 ** 20),
    fc.integer({ min: 1, max: 2 }),
    (lengths, packetBytesMax, copies) => {
      const { clock, medium, channel, arrived, errors, closes } = connected({ packetBytesMax });
      medium.copiesOf = ({ length }) => (length <= packetBytesMax ? copies : 0);
      const sent = lengths.map(pattern);
      for (const bytes of sent) channel.send(bytes);
      channel.close();
      clock.advance(0);
      expect(Buffer.concat(arrived).equals(Buffer.concat(sent))).toBe(true);
      expect(closes).toEqual(['server']);
      expect(errors).toEqual([]);
    },
  );
  await fc.assert(property, { numRuns: 40 });
});

test('the loss of any packet, also the last, closes both ends after a prefix', async () => {
  const property = fc.property(fc.array(sizes, { minLength: 1 }), fc.nat(12), (lengths, lost) => {
    const { clock, medium, channel, arrived, closes } = connected();
    let count = 0;
    medium.copiesOf = () => (count++ === lost ? 0 : 1);
    const sent = lengths.map(pattern);
    for (const bytes of sent) channel.send(bytes);
    clock.advance(60_000);
    const whole = Buffer.concat(arrived);
    expect(whole.equals(Buffer.concat(sent).subarray(0, whole.length))).toBe(true);
    expect(closes.sort()).toEqual(['client', 'server']);
  });
  await fc.assert(property, { numRuns: 60 });
});

describe('a silence', () => {
  test('of the owners closes nothing', () => {
    const { clock, closes } = connected();
    clock.advance(3_600_000);
    expect(closes).toEqual([]);
  });

  test.each([100, 4_000])('of the medium closes the channel after a timeout of %d ms and at most a quarter', (timeoutMs) => {
    const { clock, medium, channel, closes, errors } = connected({ timeoutMs });
    clock.advance(timeoutMs * 3.2);
    channel.send(Uint8Array.of(1));
    clock.advance(0);
    medium.copiesOf = () => 0;
    clock.advance(timeoutMs - 1);
    expect(closes).not.toContain('server');
    clock.advance(timeoutMs / 4);
    expect(closes.sort()).toEqual(['client', 'server']);
    expect(errors).toContainEqual(expect.stringContaining(`a channel to n.1 was closed: nothing has arrived for ${timeoutMs} ms`));
  });
});

test('a restarted server closes an old channel at its next packet', () => {
  const { clock, medium, server, channel, closes, startServer } = connected();
  medium.copiesOf = () => 0;
  server.stop();
  medium.copiesOf = () => 1;
  startServer();
  channel.send(Uint8Array.of(1));
  clock.advance(0);
  expect(closes).toEqual(['client']);
});

test.each([
  ['has stopped', ['new']],
  ['has restarted', []],
  ['has only closed a channel', []],
])('a new channel without an answer, to a peer that %s, closes early: %j', (event, expected) => {
  const { clock, medium, server, client, accepted, startServer } = connected({ sid: 2 });
  const closes: string[] = [];
  if (event === 'has only closed a channel') accepted[0]?.close();
  else server.stop();
  if (event === 'has restarted') startServer().open(2, { onBytes() {}, onClose() {} });
  medium.copiesOf = (_, address) => (address === 'n.1' ? 0 : 1);
  client.open(1, { onBytes() {}, onClose: () => closes.push('new') });
  clock.advance(500);
  expect(closes).toEqual(expected);
});

test('a sender without confirmations stops at its window, and gives up when its queue is full', () => {
  const { clock, medium, channel, arrived, errors } = connected();
  medium.copiesOf = (_, address) => (address === 'n.1' ? 1 : 0);
  channel.send(new Uint8Array(WINDOW_BYTES + QUEUE_BYTES_MAX));
  channel.awaitRoom(() => expect.unreachable());
  clock.advance(0);
  expect(Buffer.concat(arrived)).toHaveLength(WINDOW_BYTES);
  expect(errors).toEqual([]);
  channel.send(Uint8Array.of(1));
  clock.advance(0);
  expect(errors).toEqual([expect.stringContaining('bytes wait to be sent')]);
});

test('a stop sends the last bytes, and leaves no listener and no timer', () => {
  const { clock, medium, server, client, channel, arrived } = connected();
  channel.send(Uint8Array.of(7));
  client.stop();
  clock.advance(0);
  server.stop();
  expect(arrived).toEqual([Uint8Array.of(7)]);
  expect(medium.listeners.size).toBe(0);
  expect(clock.step()).toBe(false);
});

test('a stopped transport does not start, and sets no timer', () => {
  const ports = { sid: 1, clock: new VirtualClock(), random: new SeededRandom(1) };
  const bytes = multiplexed(new DirectMedium(), { name: 'n', ...ports });
  const transport = framed(bytes, ports);
  transport.stop();
  transport.open(2, { onMessage() {}, onClose() {} });
  expect(() => bytes.start(() => expect.unreachable())).toThrow('was stopped: call multiplexed again');
  expect(() => transport.start({ onNotification() {}, onChannel: () => expect.unreachable() })).toThrow('was stopped');
  expect(ports.clock.step()).toBe(false);
});

describe('a medium', () => {
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  const refuse = (): never => {
    throw new Error('nobody listens');
  };

  test.each([refuse, async () => refuse()])('whose send fails closes the channel at once', async (send) => {
    const { closes, errors } = connected({}, () => ({ send }));
    await turn();
    expect(closes).toEqual(['client']);
    expect(errors).toEqual(["a channel to n.1 was closed: the medium's send failed: Error: nobody listens"]);
  });

  const late = ({ listen }: DirectMedium): Partial<Medium> => ({ listen: async (...call) => listen(...call) });

  test('gets no packet before its listen has finished', async () => {
    const { clock, accepted } = connected({}, late);
    expect(accepted).toHaveLength(0);
    await turn();
    clock.advance(0);
    expect(accepted).toHaveLength(1);
  });

  test('stops listening if the transport has stopped meanwhile', async () => {
    const { medium, client } = connected({}, late);
    client.stop();
    await turn();
    expect([...medium.listeners.keys()]).toEqual(['n.1']);
  });

  test('whose listen rejects closes each channel at once, and is named as the cause', async () => {
    const { clock, errors } = connected({}, () => ({ listen: async () => refuse() }));
    await turn();
    clock.advance(0);
    expect(errors.at(-1)).toMatch(/n\.1 was closed: the medium's listen failed.*nobody listens/);
  });

  test('whose listen has rejected is tried again', async () => {
    const { clock, medium } = connected({}, ({ listen }, left = 2) => ({
      listen: async (...call) => (left-- > 0 ? refuse() : listen(...call)),
    }));
    for (let i = 0; i < 2; i++) await turn().then(() => clock.advance(1_000));
    expect(medium.listeners.size).toBe(2);
  });

  test('whose listening never ends delays only the next start, and that says so', () => {
    const [clock, errors] = [new VirtualClock(), [] as string[]];
    let calls = 0;
    const medium: Medium = { send() {}, listen: () => (calls++ === 0 ? () => new Promise(() => {}) : () => {}) };
    const callsAtStart = [1, 2, 3].map(() => {
      const bytes = multiplexed(medium, {
        name: 'n',
        sid: 1,
        clock,
        random: new SeededRandom(1),
        onError: ({ message }) => errors.push(message),
      });
      bytes.start(() => expect.unreachable());
      const atOnce = calls;
      clock.advance(4_000);
      bytes.stop();
      return atOnce;
    });
    expect(callsAtStart).toEqual([1, 1, 3]);
    expect(errors).toEqual([expect.stringContaining('for the end of an earlier one')]);
  });

  test('whose listen throws fails the start', () => {
    expect(() => connected({}, () => ({ listen: refuse }))).toThrow('nobody listens');
  });

  test('gets the next packet while the promise of its send is pending', () => {
    const { clock, channel, arrived } = connected({}, ({ send }) => ({ send: (...call) => new Promise(() => send(...call)) }));
    channel.send(new Uint8Array(100_000));
    clock.advance(0);
    expect(Buffer.concat(arrived)).toHaveLength(100_000);
  });

  test('that ends a listening by its address leaves no successor deaf, however long its calls take', async () => {
    const delays = fc.array(fc.constantFrom(0, 1, 50, 10_000), { minLength: 12, maxLength: 12 });
    const property = fc.property(delays, fc.boolean(), async (drawn, overlaps) => {
      const [clock, bus, left] = [new VirtualClock(), new DirectMedium(), [...drawn]];
      const sleep = (ms = left.pop() ?? 0) => new Promise<void>((resolve) => clock.setTimer(ms, resolve));
      const medium: Medium = {
        send: bus.send,
        listen: (...call) =>
          sleep()
            .then(() => bus.listen(...call))
            .then((end) => () => sleep().then(end)),
      };
      const errors: string[] = [];
      const create = () =>
        multiplexed(medium, { name: 'n', sid: 1, clock, random: new SeededRandom(1), onError: ({ message }) => errors.push(message) });
      const lives = [create(), create(), create()];
      const restarts = (async () => {
        for (const [at, life] of lives.entries()) {
          if (!overlaps) lives[at - 1]?.stop();
          life.start(() => expect.unreachable());
          lives[at - 1]?.stop();
          await sleep();
        }
      })();
      do await turn();
      while (clock.step());
      await restarts;
      bus.send('n.1', new Uint8Array(1));
      expect(errors.at(-1)).toContain('a packet to n.1 was dropped');
    });
    await fc.assert(property, { numRuns: 300 });
  });

  test('whose listen returns no function is refused', () => {
    expect(() => connected({}, () => ({ listen: () => ({}) as never }))).toThrow('a function that ends the listening');
  });

  test('may bring anything, which is reported and harms no channel', async () => {
    const property = fc.property(fc.oneof(fc.uint8Array({ size: 'medium' }), fc.anything()), (garbage) => {
      const { clock, medium, errors, closes } = connected();
      medium.listeners.get('n.1')?.(garbage as Uint8Array);
      clock.advance(10_000);
      expect(errors).toHaveLength(1);
      expect(closes).toEqual([]);
    });
    await fc.assert(property);
  });
});

test.each([{ name: '' }, { timeoutMs: 0 }, { packetBytesMax: 255 }, { onError: true }, { clock: undefined }, { timeout: 1 }])(
  'the option %o is refused by its name',
  (options) => {
    expect(() => connected(options as object)).toThrow(Object.keys(options)[0]);
  },
);

test('the bytes that an adapter gets suit fetch, and it may pass any bytes on', () => {
  type Bytes = Parameters<Medium['send']>[1];
  expectTypeOf<Bytes>().toExtend<Uint8Array<ArrayBuffer>>();
  expectTypeOf<Uint8Array>().toExtend<Bytes>();
  type Others = Parameters<Parameters<Medium['listen']>[1] | ByteChannel['send'] | ByteChannelHandler['onBytes']>[0];
  expectTypeOf<Others>().toExtend<Uint8Array<ArrayBuffer>>();
});
