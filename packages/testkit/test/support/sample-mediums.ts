/** Adapters as users write them: sound ones, and ones with a bug whose cause must be named. */
import { EventEmitter } from 'node:events';
import type { Medium } from '@quorate/zab';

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
