/** Reads the client ports from zoo.cfg: plain, TLS and WebSocket. */

import type { ListenOptions } from '../clients/listen.js';
import { isWordName, WORD_NAMES } from '../reports/word-names.js';
import type { ServerConfig } from './server-config.js';
import type { ClientLine, Ensemble } from './zoo-cfg-ensemble.js';
import type { Setting, ZooCfgKeys } from './zoo-cfg-keys.js';
import { takeClientTls } from './zoo-cfg-tls.js';

/** ZooKeeper's default bind address. */
export const EVERY_ADDRESS = '*';

const ANY_NUMBER = 0x7fff_ffff;

const IS_EMPTY = 'the dynamicConfigFile is empty: write a line server.N=host:2888:3888;2181 into it for each server';

/** The options shared by all client ports. */
type Shared = Pick<ListenOptions, 'connectionsPerAddressMax' | 'connectionsMax'>;

type Ports = Pick<ServerConfig, 'client' | 'secureClient' | 'webSocket' | 'words'>;

/** @param emptyFile the `dynamicConfigFile`, if it is empty. The ports usually stand there. */
export function takePorts(keys: ZooCfgKeys, ensemble: Ensemble, emptyFile: string | undefined): Ports {
  const shared: Shared = {
    connectionsPerAddressMax: unlimited(keys.number('maxClientCnxns', -1, ANY_NUMBER)),
    connectionsMax: unlimited(keys.number('maxCnxns', -1, ANY_NUMBER)),
  };
  const plain = takeAddress(keys, 'clientPort', ensemble.client);
  const secure = takeAddress(keys, 'secureClientPort', ensemble.secureClient);
  if (plain.entry === undefined && secure.entry === undefined && ensemble.isUnknown !== true)
    keys.refuseFile(emptyFile, emptyFile === undefined ? 'clientPort is missing: 2181 is the usual one' : IS_EMPTY);
  const unification = keys.takeIfOn('client.portUnification');
  const isUnified = unification !== undefined;
  const tls = takeClientTls(keys, secure.entry ?? unification);
  if (tls !== undefined && secure.entry === undefined && !isUnified && ensemble.isUnknown !== true)
    keys.refuseFile(undefined, 'ssl.* needs secureClientPort or client.portUnification=true: no port would use TLS');
  if (isUnified && plain.entry === undefined) keys.notes.push('client.portUnification changes nothing: it applies to clientPort only');
  const unified = isUnified && tls !== undefined && { tls: { ...tls, alsoPlain: true } };
  return {
    client: plain.port === undefined ? false : { ...shared, host: plain.host, port: plain.port, ...unified },
    ...(secure.port !== undefined && tls !== undefined && { secureClient: { ...shared, host: secure.host, port: secure.port, tls } }),
    ...takeWebSocket(keys, shared, plain.host),
    words: takeWords(keys),
  };
}

interface PortSetting {
  readonly host: string;
  /** Undefined if no line gives a valid port. */
  readonly port: number | undefined;
  /** The line that gives the port, if there is one. */
  readonly entry: Setting | undefined;
}

/** Reads a port and its address, from their keys or else from this server's `server.N` line. */
function takeAddress(keys: ZooCfgKeys, key: 'clientPort' | 'secureClientPort', own: ClientLine | undefined): PortSetting {
  const entry = keys.take(key);
  const port = entry === undefined ? own?.port : keys.numberIn(entry, entry.value, 1, 65_535);
  if (entry !== undefined && own !== undefined && port !== undefined && own.port !== port)
    keys.refuse(entry, `${own.entry.key} in line ${own.entry.line} says ${own.port}: say it once`);
  return { host: keys.take(`${key}Address`)?.value ?? own?.host ?? EVERY_ADDRESS, port, entry: entry ?? own?.entry };
}

/** Reads the WebSocket keys, which only Quorate has. */
function takeWebSocket(keys: ZooCfgKeys, shared: Shared, clientHost: string): Pick<ServerConfig, 'webSocket'> {
  const port = keys.number('quorate.webSocketPort', 0, 65_535);
  const host = keys.take('quorate.webSocketPortAddress');
  const origins = keys.take('quorate.webSocketOrigins');
  const without = host ?? origins;
  if (port === undefined && without !== undefined) keys.refuse(without, `${without.key} needs quorate.webSocketPort`);
  if (port === undefined) return {};
  const list = origins?.value.split(',').map((origin) => origin.trim());
  return { webSocket: { ...shared, host: host?.value ?? clientHost, port, ...(list !== undefined && { origins: list }) } };
}

function takeWords(keys: ZooCfgKeys): readonly string[] | undefined {
  const entry = keys.take('4lw.commands.whitelist');
  if (entry === undefined) return undefined;
  const words = entry.value.split(',').map((word) => word.trim());
  const isKnown = (word: string): boolean => word === '*' || isWordName(word);
  const unknown = words.filter((word) => word !== '' && !isKnown(word));
  if (unknown.length > 0)
    keys.notes.push(`${unknown.join(', ')} in ${entry.key} changes nothing: there are ${WORD_NAMES.join(', ')} and *`);
  return words.filter(isKnown);
}

/** Translates 0 and −1, which mean "no limit" in ZooKeeper. */
function unlimited(value: number | undefined): number | undefined {
  return value !== undefined && value <= 0 ? ANY_NUMBER : value;
}
