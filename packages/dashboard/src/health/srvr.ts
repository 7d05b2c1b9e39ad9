import type { Zxid } from '@quorate/protocol';

/** The parts of an answer to `srvr` that the dashboard uses. */
export interface Srvr {
  readonly leads: boolean;
  readonly lastZxid: Zxid;
  readonly received: number;
  readonly connections: number;
  readonly znodes: number;
}

/** Returns `'looking'` if the server runs but does not serve, and undefined for any other text. */
export function parseSrvr(text: string): Srvr | 'looking' | undefined {
  const field = (name: string): string | undefined => new RegExp(`^${name}: (\\S+)`, 'm').exec(text)?.[1];
  const mode = field('Mode');
  if (mode === 'read-only' || text.includes('not currently serving requests')) return 'looking';
  const [lastZxid = NaN, received = NaN, connections = NaN, znodes = NaN] = ['Zxid', 'Received', 'Connections', 'Node count'].map((name) =>
    Number(field(name)),
  );
  if (mode === undefined || ![lastZxid, received, connections, znodes].every(Number.isSafeInteger)) return undefined;
  return { leads: mode === 'leader' || mode === 'standalone', lastZxid: lastZxid as Zxid, received, connections, znodes };
}
