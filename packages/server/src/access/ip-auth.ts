/**
 * The scheme `ip` (`IPAuthenticationProvider`). A client's id is its source address. An ACL names
 * an address or a network, such as `10.1.0.0/16`.
 *
 * ZooKeeper supports IPv6 since 3.9.5. An IPv4-mapped address from a dual-stack socket, such as
 * `::ffff:10.0.0.1`, counts as IPv4, as in Java.
 */

/** The most digits that always fit into Java's `int`. */
const DIGITS_MAX = 9;
const CODE_OF_ZERO = 0x30;

/** Returns true if an ACL may name this id. */
export function isIpId(id: string): boolean {
  return networkOf(id) !== undefined;
}

/** Returns true if the address lies in the network that an ACL names. */
export function isInNetwork(address: string, id: string): boolean {
  const network = networkOf(id);
  const bytes = bytesOf(address);
  if (network === undefined || bytes === undefined || bytes.length !== network.bytes.length) return false;
  const whole = network.bits >> 3;
  for (let i = 0; i < whole; i++) if (bytes[i] !== network.bytes[i]) return false;
  const mask = 0xff00 >> (network.bits & 7);
  return whole === bytes.length || (((bytes[whole] as number) ^ (network.bytes[whole] as number)) & mask & 0xff) === 0;
}

/** Returns a key that all spellings of an ACL's network share. */
export function networkKey(id: string): string {
  const network = networkOf(id);
  return network === undefined ? `?${id}` : keyOf(network);
}

/** Returns the keys of all networks in which an address lies. */
export function networkKeysOf(address: string): string[] {
  const bytes = bytesOf(address);
  return bytes === undefined ? [networkKey(address)] : Array.from({ length: 8 * bytes.length + 1 }, (_, bits) => keyOf({ bytes, bits }));
}

function keyOf({ bytes, bits }: Network): string {
  return String.fromCharCode(bytes.length, bits, ...bytes.map((byte, at) => byte & (0xff00 >> Math.min(8, Math.max(0, bits - 8 * at)))));
}

interface Network {
  readonly bytes: readonly number[];
  readonly bits: number;
}

function networkOf(id: string): Network | undefined {
  const slash = id.indexOf('/');
  const bytes = bytesOf(slash === -1 ? id : id.slice(0, slash));
  if (bytes === undefined) return undefined;
  const bits = slash === -1 ? bytes.length * 8 : numberOf(id, slash + 1, id.length);
  return bits !== undefined && bits <= bytes.length * 8 ? { bytes, bits } : undefined;
}

/** Parses an address into 4 or 16 bytes. */
function bytesOf(address: string): readonly number[] | undefined {
  if (!address.includes(':')) return fourBytesOf(address);
  const bytes = sixteenBytesOf(address);
  const isMapped = bytes?.every((byte, index) => index >= 12 || byte === (index < 10 ? 0 : 0xff)) ?? false;
  return isMapped ? bytes?.slice(12) : bytes;
}

/** Parses in place, because one multiRead may check hundreds of thousands of entries. */
function fourBytesOf(address: string): readonly number[] | undefined {
  const bytes = [0, 0, 0, 0];
  for (let i = 0, start = 0; i < 4; i++) {
    const end = i === 3 ? address.length : address.indexOf('.', start);
    const byte = numberOf(address, start, end);
    if (byte === undefined || byte > 255) return undefined;
    bytes[i] = byte;
    start = end + 1;
  }
  return bytes;
}

/** Parses eight IPv6 groups. One run of zeros may be omitted, and the end may be in IPv4 form. */
function sixteenBytesOf(address: string): readonly number[] | undefined {
  const [head, tail, ...more] = address.split('::');
  if (head === undefined || more.length > 0) return undefined;
  const before = groupsOf(head, tail === undefined);
  const after = tail === undefined ? [] : groupsOf(tail, true);
  if (before === undefined || after === undefined) return undefined;
  const missing = 16 - before.length - after.length;
  if (tail === undefined ? missing !== 0 : missing < 2) return undefined;
  return [...before, ...new Array<number>(missing).fill(0), ...after];
}

function groupsOf(text: string, mayEndInFour: boolean): number[] | undefined {
  if (text === '') return [];
  const groups = text.split(':');
  const bytes: number[] = [];
  for (let i = 0; i < groups.length; i++) {
    const group = groups[i] as string;
    if (mayEndInFour && i === groups.length - 1 && group.includes('.')) {
      const four = fourBytesOf(group);
      if (four === undefined) return undefined;
      bytes.push(...four);
    } else {
      if (!/^[0-9a-f]{1,4}$/i.test(group)) return undefined;
      const value = Number.parseInt(group, 16);
      bytes.push(value >> 8, value & 0xff);
    }
  }
  return bytes;
}

/** Parses like Java's `Integer.parseInt`, which accepts leading zeros and a plus sign. */
function numberOf(text: string, start: number, end: number): number | undefined {
  const first = text[start] === '+' ? start + 1 : start;
  if (end <= first || end - first > DIGITS_MAX) return undefined;
  let value = 0;
  for (let at = first; at < end; at++) {
    const digit = text.charCodeAt(at) - CODE_OF_ZERO;
    if (digit < 0 || digit > 9) return undefined;
    value = 10 * value + digit;
  }
  return value;
}
