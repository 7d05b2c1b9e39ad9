/** Reads the servers of an ensemble from zoo.cfg, and this server's id from `myid`. */
import { join } from 'node:path';
import { isUndecoded, lenientFileText, parseServerLine, SID_MAX, UNDECODED_LINE } from '@quorate/protocol/internal';
import type { Group, Sid } from '@quorate/server';
import { ignoringErrors } from '../../ignoring-errors.js';
import type { ServerAddress, ServerConfig } from './server-config.js';
import type { Setting, ZooCfgKeys } from './zoo-cfg-keys.js';

const WEIGHT_MAX = 0x7fff_ffff;

/** The client address in a `server.N` line. */
export interface ClientLine {
  readonly host?: string | undefined;
  readonly port: number;
  readonly entry: Setting;
}

export interface Ensemble {
  readonly config: Pick<ServerConfig, 'sid' | 'servers' | 'groups'>;
  /** This server's client address; undefined if its line has none. */
  readonly client?: ClientLine | undefined;
  readonly secureClient?: ClientLine | undefined;
  /** True if an error hides which `server.N` line is this server's, and so its client address. */
  readonly isUnknown?: boolean;
}

/** @param dataDir the directory of `myid`; undefined if zoo.cfg names none. */
export function takeEnsemble(keys: ZooCfgKeys, dataDir: string | undefined): Ensemble {
  const lines = keys.takeBeginning('server.');
  const peerType = keys.take('peerType');
  const groups = takeGroups(keys);
  const isAlone = lines.length === 1;
  const servers = lines.map((entry) => memberOf(keys, entry, isAlone)).filter((member) => member !== undefined);
  if (servers.length < lines.length || lines.length === 0) return { config: {}, isUnknown: lines.length > 0 };
  const sid = isAlone ? servers[0]?.sid : dataDir === undefined ? undefined : readMyid(keys, dataDir);
  const own = servers.find((member) => member.sid === sid);
  if (own === undefined) {
    if (sid !== undefined) keys.refuseFile(undefined, `server.${sid} is missing: myid names it as this server`);
    return { config: {}, isUnknown: true };
  }
  if (peerType !== undefined) checkPeerType(keys, peerType, own);
  const entry = lines[servers.indexOf(own)] as Setting;
  const [client, secureClient] = [own.client, own.secureClient].map((address) => address && { ...address, entry });
  return { config: { sid: own.sid, servers, ...(groups.length > 0 && { groups }) }, client, secureClient };
}

/** @param isAlone true for the only server. Its id may be 0, because HBase numbers from 0. */
function memberOf(keys: ZooCfgKeys, entry: Setting, isAlone: boolean): ServerAddress | undefined {
  const digits = numberOf(entry);
  const sid = digits === 0 && isAlone ? 1 : digits;
  if (!(sid >= 1 && sid <= SID_MAX)) {
    keys.refuse(entry, `a server has a number from 1 to ${SID_MAX}, here and in its myid, not ${entry.key.slice('server.'.length)}`);
    return undefined;
  }
  const line = parseServerLine(entry.value);
  if (typeof line === 'string') {
    keys.refuse(entry, line);
    return undefined;
  }
  const { observer, client, ...address } = line;
  return { sid, ...address, ...(observer && { observer }), ...(client && { client }) };
}

/** Returns the number after the last dot of a key, or NaN if there is none. */
function numberOf({ key }: Setting): number {
  const digits = key.slice(key.lastIndexOf('.') + 1);
  return /^\d+$/.test(digits) ? Number(digits) : Number.NaN;
}

function readMyid(keys: ZooCfgKeys, dataDir: string): Sid | undefined {
  const file = join(dataDir, 'myid');
  const text = ignoringErrors(() => lenientFileText(keys.bytesNow(file)).trim());
  if (text === undefined)
    keys.refuseFile(file, 'is missing: it says which of the servers this one is. Write its number into it: echo 1 > myid');
  else if (/^\d{1,3}$/.test(text)) return Number(text);
  else if (isUndecoded(text)) keys.refuse({ file, line: 1 }, UNDECODED_LINE);
  else keys.refuseFile(file, `must hold only the number of this server, not ${JSON.stringify(text)}`);
  return undefined;
}

function checkPeerType(keys: ZooCfgKeys, peerType: Setting, { sid, observer = false }: ServerAddress): void {
  if ((peerType.value.toLowerCase() === 'observer') === observer) return;
  const says = observer ? 'ends in :observer' : 'does not end in :observer';
  keys.refuse(peerType, `server.${sid} ${says}: peerType must say the same`);
}

function takeGroups(keys: ZooCfgKeys): readonly Group[] {
  const weights = new Map<number, number>();
  for (const entry of keys.takeBeginning('weight.')) weights.set(numberOf(entry), keys.numberIn(entry, entry.value, 0, WEIGHT_MAX) ?? 1);
  return keys.takeBeginning('group.').map((entry) => {
    const sids = entry.value.split(':').map((part) => keys.numberIn(entry, part.trim(), 1, SID_MAX) ?? 0);
    return { weights: new Map(sids.map((sid) => [sid, weights.get(sid) ?? 1])) };
  });
}
