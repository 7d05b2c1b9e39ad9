/** Formats the shell's output as zkCli.sh does. */
import type { WatchEvent } from '@quorate/client';
import {
  type Acl,
  type ErrorName,
  formatSessionId,
  formatZxid,
  isZooKeeperError,
  permissionLetters,
  type Stat,
} from '@quorate/protocol/internal';
import type { Answer, Invocation } from './shell-commands.js';

export function statText(stat: Stat): string {
  return [
    `cZxid = ${formatZxid(stat.czxid)}`,
    `ctime = ${dateText(stat.ctime)}`,
    `mZxid = ${formatZxid(stat.mzxid)}`,
    `mtime = ${dateText(stat.mtime)}`,
    `pZxid = ${formatZxid(stat.pzxid)}`,
    `cversion = ${stat.cversion}`,
    `dataVersion = ${stat.version}`,
    `aclVersion = ${stat.aversion}`,
    `ephemeralOwner = ${formatSessionId(stat.ephemeralOwner)}`,
    `dataLength = ${stat.dataLength}`,
    `numChildren = ${stat.numChildren}`,
  ].join('\n');
}

/** Converts a Stat to a JSON value, with the session id in the usual hexadecimal form. */
export function statJson(stat: Stat): object {
  return { ...stat, ephemeralOwner: formatSessionId(stat.ephemeralOwner) };
}

/** Returns an answer with a Stat, which its text shows only after `-s`. */
export function withStat(values: Invocation['values'], shown: string, json: object, stat: Stat): Answer {
  return { text: values.stat === true ? `${shown}\n${statText(stat)}` : shown, json: { ...json, stat: statJson(stat) } };
}

/** Formats a date as Java does, in UTC. */
function dateText(ms: number): string {
  const [day, date, month, year, time] = new Date(ms).toUTCString().replace(',', '').split(' ');
  return `${day} ${month} ${date} ${time} UTC ${year}`;
}

export function aclText(acl: readonly Acl[], shown: (text: string) => string): string {
  return acl.map(({ perms, id }) => `'${shown(id.scheme)},'${shown(id.id)}\n: ${permissionLetters(perms)}`).join('\n');
}

export function eventText({ type, path, zxid }: WatchEvent): string {
  return `\nWATCHER::\n\nWatchedEvent state:SyncConnected type:${javaName(type)} path:${path} zxid: ${zxid}\n`;
}

/** The messages of zkCli.sh for common errors. Other errors print their own message. */
const sentences = {
  NO_NODE: 'Node does not exist',
  NODE_EXISTS: 'Node already exists',
  NOT_EMPTY: 'Node not empty',
  BAD_VERSION: 'version No is not valid',
  NO_AUTH: 'Insufficient permission',
  NO_CHILDREN_FOR_EPHEMERALS: 'Ephemerals cannot have children',
  INVALID_ACL: 'Acl is not valid',
} as const;

/** The messages of zkCli.sh for a refused `reconfig`, with its spelling. Scripts match them. */
const reconfigSentences: Partial<Record<ErrorName, string>> = {
  NO_AUTH: 'Insufficient permission : ',
  BAD_ARGUMENTS: 'Arguments are not valid : ',
  BAD_VERSION: 'version No is not valid : ',
  RECONFIG_DISABLED: 'KeeperErrorCode = Reconfig is disabled',
  UNIMPLEMENTED: 'KeeperErrorCode = Unimplemented',
  RECONFIG_IN_PROGRESS: 'Another reconfiguration is in progress -- concurrent reconfigs not supported (yet)',
  NEW_CONFIG_NO_QUORUM:
    'No quorum of new config is connected and up-to-date with the leader of last commmitted config - try invoking reconfiguration after new servers are connected and synced',
};

export function errorText(error: unknown): string {
  if (isZooKeeperError(error) && error.operation === 'reconfig' && error.code in reconfigSentences)
    return `${reconfigSentences[error.code]}\n${error.message}`;
  // The refusal shows the grant to add.
  if (isZooKeeperError(error) && error.operation === 'changes') return error.message;
  for (const [code, sentence] of Object.entries(sentences))
    if (isZooKeeperError(error, code as keyof typeof sentences)) return `${sentence}: ${error.path ?? ''}`;
  return (error as Error).message;
}

/** Converts an event type to its Java name: NODE_DATA_CHANGED becomes NodeDataChanged. */
function javaName(type: string): string {
  return type.replace(/([A-Z])([A-Z]*)_?/g, (_, first: string, rest: string) => first + rest.toLowerCase());
}
