/** Derives the ensemble of a server from its options. */
import type { Config, Sid } from '@quorate/server/internal';
import { NO_ADDRESS, type ServerConfig } from './server-config.js';

export function ensembleConfigOf({ sid = 1, servers, groups }: ServerConfig): Config {
  if (servers === undefined) return { version: 0, voters: [sid] };
  const sidsOf = (observing: boolean): Sid[] =>
    servers.filter(({ observer = false }) => observer === observing).map((server) => server.sid);
  const addresses = new Map(servers.map(({ sid: member, observer: _observer, ...address }) => [member, address]));
  const hasAddresses = servers.some(({ host }) => host !== NO_ADDRESS.host);
  return {
    version: 0,
    voters: sidsOf(false),
    observers: sidsOf(true),
    ...(hasAddresses && { addresses }),
    ...(groups !== undefined && { groups }),
  };
}
