/**
 * The packets in which `multiplexed` carries its channels.
 *
 * Two answers to one OPEN do not prove two listeners, because a repeated OPEN can reach a restarted
 * server. So the opener sends a PROBE, which each end answers by a CLOSE with its random id. It
 * warns only if two ids come back twice. No end sends to its own address, because a medium may lack
 * that route.
 */
import { JuteReader, type JuteWriter, ProtocolError } from '@quorate/protocol';

/** `QMX`, and the version of this format. */
const MAGIC = 0x514d_5801;

/** The types in the order of their numbers. The receiver of a PROBE answers with any packet. */
const TYPES = ['OPEN', 'DATA', 'PROBE', 'CLOSE'] as const;

/** The size of a packet without its payload. */
export const HEADER_BYTES = 40;

/** The `confirmedBytes` of a CLOSE whose sender has stopped. */
export const FAREWELL = -1;

export interface Packet {
  readonly type: (typeof TYPES)[number];
  /** The number in the sender's address. */
  readonly from: number;
  /** The channel's id. It is random, so that a restarted process repeats none. */
  readonly channel: number;
  /** The number of this packet in its direction, from 0. A CLOSE has its end's id, since 0.10. */
  readonly sequence: number;
  /** The number of bytes that the sender has received since its last packet. */
  readonly confirmedBytes: number;
  readonly payload: Uint8Array;
}

/** Returns the packet in a new array. */
export function encodePacket(packet: Packet, writer: JuteWriter): Uint8Array {
  writer.int(MAGIC);
  writer.int(TYPES.indexOf(packet.type));
  writer.longNumber(packet.from);
  writer.longNumber(packet.channel);
  writer.longNumber(packet.sequence);
  writer.int(packet.confirmedBytes);
  writer.buffer(packet.payload);
  return writer.finish();
}

/**
 * Decodes a packet, and copies its payload.
 *
 * @throws ProtocolError if the bytes are not exactly one packet.
 */
export function decodePacket(bytes: Uint8Array): Packet {
  const reader = new JuteReader(bytes);
  if (reader.int() !== MAGIC) throw new ProtocolError('BAD_VALUE', 'it has the wrong magic number');
  const type = TYPES[reader.int()];
  const [from, channel, sequence] = [reader.longNumber(), reader.longNumber(), reader.longNumber()];
  const [confirmedBytes, payload] = [reader.int(), reader.buffer()];
  reader.finish();
  if (type === undefined || payload === null) throw new ProtocolError('BAD_VALUE', 'it has no type or no payload');
  return { type, from, channel, sequence, confirmedBytes, payload };
}
