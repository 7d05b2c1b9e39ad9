const CONNECTIONS_PER_ADDRESS = 50;

/** Yields loopback addresses from 127.`net`.0.1 upwards, each `CONNECTIONS_PER_ADDRESS` times. */
export function* addressesFrom(net: number): Generator<string, never> {
  for (let count = CONNECTIONS_PER_ADDRESS; ; count++) {
    const host = Math.floor(count / CONNECTIONS_PER_ADDRESS);
    yield `127.${net + (host >> 16)}.${(host >> 8) & 0xff}.${host & 0xff}`;
  }
}
