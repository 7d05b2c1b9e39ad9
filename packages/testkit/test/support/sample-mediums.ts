/** Adapters as users write them: sound ones, and ones with a bug whose cause must be named. */
import { EventEmitter } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '@quorate/ports';
import type { EnsembleMedium as Medium } from 'quorate';

/** Returns the medium of the README. */
export function busMedium(bus = new EventEmitter()): Medium {
  return {
    send: (address, packet) => bus.emit(address, packet),
    listen(address, onPacket) {
      bus.on(address, onPacket);
      return () => bus.off(address, onPacket);
    },
  };
}

/** Returns the members in which an adapter differs from `busMedium`. */
export type Variation = (bus: EventEmitter, sound: Medium) => Partial<Medium>;

const converting =
  (convert: (packet: Buffer) => unknown): Variation =>
  (bus) => ({ send: (address, packet) => bus.emit(address, convert(Buffer.from(packet))) });

export const BUGS: Record<string, readonly [cause: RegExp, Variation]> = {
  'carries bytes as UTF-8': [/byte 0x80 came back changed/, converting((packet) => Buffer.from(packet.toString()))],
  'carries bytes as JSON': [/arrived as Object.*Uint8Array/, converting((packet) => JSON.parse(JSON.stringify(packet)))],
  'passes on the whole pool of a Buffer': [/of \d+ bytes arrived with [\d,]+ bytes/, converting(({ buffer }) => new Uint8Array(buffer))],
  'cuts long packets': [/of 4,097 bytes arrived with 4,096 bytes/, converting((packet) => packet.subarray(0, 4_096))],
  'refuses long packets': [
    /of 8,001 bytes never arrived, and send threw.*payload too long/,
    (bus) => ({
      send: async (address, packet) => (packet.length > 8_000 ? Promise.reject(new Error('payload too long')) : bus.emit(address, packet)),
    }),
  ],
  'does not return the promise of a slow send': [
    /overtook/,
    (bus) => ({ send: (address, packet) => void setTimeout(() => bus.emit(address, packet), packet.length > 1_000 ? 5 : 0) }),
  ],
  'removes another function than it has added': [
    /arrived after its listening had ended/,
    (bus) => ({
      listen(address, onPacket) {
        bus.on(address, (packet) => onPacket(packet));
        return () => bus.off(address, onPacket);
      },
    }),
  ],
  'ends all listening at once': [
    /after the listening at another address had ended/,
    (bus) => ({
      listen(address, onPacket) {
        bus.on(address, onPacket);
        return () => bus.removeAllListeners();
      },
    }),
  ],
  'matches addresses by their beginning': [
    /a packet for \S+ arrived at/,
    (bus) => ({
      send(address, packet) {
        for (const name of bus.eventNames()) if (address.startsWith(String(name))) bus.emit(name, packet);
      },
    }),
  ],
  'returns a subscription instead of a function': [
    /listen returned .* function/,
    (_, sound) => ({ listen: (address, onPacket) => ({ unsubscribe: sound.listen(address, onPacket) }) as never }),
  ],
};

const renaming =
  (rename: (address: string) => string): Variation =>
  (_, { send, listen }) => ({
    send: (address, packet) => send(rename(address), packet),
    listen: (address, on) => listen(rename(address), on),
  });

const asText = (change: (text: string) => string): Variation =>
  converting((packet) => Buffer.from(change(packet.toString('latin1')), 'latin1'));

/** Returns an adapter that sends only the packets that pass a filter, which may have state. */
const filtering =
  (create: (bus: EventEmitter) => (packet: Uint8Array, address: string) => unknown): Variation =>
  (bus) => {
    const passes = create(bus);
    return { send: (address, packet) => passes(packet, address) && bus.emit(address, packet) };
  };

function fail(message: string): never {
  throw new Error(message);
}

export const RARER_BUGS: typeof BUGS = {
  'trims a text': [/ends in 0x\w\w arrived with 40 bytes/, asText((text) => text.trim())],
  'ends a text at a zero': [/ends in 0x00 arrived with 40 bytes/, asText((text) => text.split('\0')[0] as string)],
  'converts line ends': [/byte 0x0d came back changed, as 0x0a/, asText((text) => text.replaceAll('\r\n', '\n'))],
  'does not decode base64': [/Undo every encoding/, converting((packet) => Buffer.from(packet.toString('base64')))],
  'passes an ArrayBuffer': [/arrived as ArrayBuffer/, converting((packet) => new Uint8Array(packet).buffer)],
  'drops long packets': [/of 1,473 bytes never arrived.*packetBytesMax/, filtering(() => (packet) => packet.length <= 1_472)],
  'has a limit after escaping': [
    /bytes never arrived.*packetBytesMax/,
    filtering(() => (packet) => JSON.stringify(Buffer.from(packet).toString('latin1')).length < 20_000),
  ],
  'is disconnected by a long packet': [
    /after a packet of 8,192 bytes, .* no packet/,
    filtering(
      (_, isUp = true) =>
        (packet) =>
          (isUp &&= packet.length < 5_000),
    ),
  ],
  'loses a third': [
    /packets were lost|never arrived/,
    filtering(
      (_, count = 0) =>
        () =>
          ++count % 3 > 0,
    ),
  ],
  'remembers that nobody listened': [
    /address at which nobody listened/,
    filtering(
      (bus, known = new Map<string, boolean>()) =>
        (_, to) =>
          known.set(to, known.get(to) ?? bus.listenerCount(to) > 0).get(to),
    ),
  ],
  'drops what exceeds a buffer': [
    /number 101 of 300 that were sent without a pause, never arrived/,
    filtering((_, waiting = 0) => () => {
      queueMicrotask(() => waiting--);
      return ++waiting <= 100;
    }),
  ],
  'routes by the number alone': [/a packet for \S+ arrived at/, renaming((address) => address.split('.')[1] as string)],
  'cuts long addresses': [/a packet for \S+ arrived at/, renaming((address) => address.slice(0, 24))],
  'refuses a dot': [/listen at \S+ threw "Error: syntax error/, renaming(() => fail('syntax error at or near "."'))],
  'listens once': [
    /after a first packet had arrived/,
    (bus) => ({ listen: (address, on) => bus.once(address, on) && (() => bus.off(address, on)) }),
  ],
  'never finishes a listen': [/listen at \S+ has not finished/, () => ({ listen: () => new Promise(() => {}) })],
  'never settles a send': [
    /promise of send .* was pending/,
    (bus) => ({ send: (address, packet) => new Promise(() => bus.emit(address, packet)) }),
  ],
  'throws at the end of a listening': [
    /function that listen has returned threw "Error: unbound/,
    (_, { listen }) => ({ listen: (address, on) => listen(address, on) && (() => fail('unbound')) }),
  ],
  'unsubscribes later, without a promise': [
    /a new one began at the same address/,
    (bus) => ({ listen: (address, on) => bus.on(address, on) && (() => void setTimeout(() => bus.removeAllListeners(address), 20)) }),
  ],
  'leaks the connections of a pool': [
    /clients had come and gone, listen .* threw "Error: pool/,
    (_, { listen }, left = 10) => ({ listen: (address, on) => (left-- > 0 ? listen(address, on) : fail('pool exhausted')) }),
  ],
  'flushes only full batches': [
    /held back/,
    (bus, _, batch: [string, Uint8Array][] = []) => ({
      send(address, packet) {
        if (batch.push([address, packet]) === 3) for (const each of batch.splice(0)) bus.emit(...each);
      },
    }),
  ],
  'takes one send at a time': [
    /several channels called send at once.*send threw "Error: busy/,
    (bus, _, isBusy = false) => ({
      async send(address, packet) {
        if (isBusy) fail('busy');
        isBusy = true;
        await Promise.resolve();
        isBusy = false;
        bus.emit(address, packet);
      },
    }),
  ],
};

export const SOUND: Record<string, Variation> = {
  'is the bus of the README': () => ({}),
  'is a pool with short texts': (bus, _, count = 0) => ({
    name: 'shop',
    packetBytesMax: 5_900,
    async send(address, packet) {
      const text = Buffer.from(packet).toString('base64');
      if (text.length > 8_000) fail('payload too long');
      if (++count % 5 === 0) await sleep(1);
      bus.emit(address, Buffer.from(text, 'base64'));
    },
  }),
  'subscribes and unsubscribes slowly, by the address': (bus) => ({
    async listen(address, onPacket) {
      await sleep(3);
      bus.on(address, onPacket);
      return () => sleep(5).then(() => bus.removeAllListeners(address));
    },
  }),
  'transfers each packet, and throws if nobody listens': (bus) => ({
    send(address, packet) {
      if (bus.listenerCount(address) === 0) fail('no responders');
      const moved = structuredClone(packet, { transfer: [packet.buffer as ArrayBuffer] });
      setImmediate(() => bus.emit(address, moved) && moved.fill(0));
    },
  }),
  'repeats each packet later': (bus) => ({
    send: (address, packet) => bus.emit(address, packet) && setImmediate(() => bus.emit(address, packet)),
  }),
};

export const LOSSY: Variation = filtering(
  (_, random = new SeededRandom(1)) =>
    () =>
      random.uint32() % 100 > 0,
);
