/** The shell's commands. Their names and options are those of zkCli.sh, which lacks `changes`. */
import type { ParseArgsConfig } from 'node:util';
import { allChildren, type Client, inBatches, pathBatches, unless, type WatchEvent } from '@quorate/client/internal';
import { type Acl, CreateMode, isZooKeeperError, joinPath, parseAcl, permissionLetters, WatcherType } from '@quorate/protocol/internal';
import { FULL_VERSION } from '@quorate/system/internal';
import { numberOf } from './given-numbers.js';
import { UsageError } from './io.js';
import { dataJson, fromBase64, hexDump, toBase64 } from './shell-binary.js';
import { changes } from './shell-changes.js';
import { config, RECONFIG_OPTIONS, RECONFIG_USAGE, reconfig } from './shell-config.js';
import { deleteQuota, listQuota, QUOTA_FLAGS, QUOTA_NUMBERS, setQuota } from './shell-quota.js';
import { aclText, statJson, statText, withStat } from './shell-text.js';

/** The result of a command, as text and as a JSON value. `''` and undefined print nothing. */
export interface Answer {
  readonly text: string;
  readonly json: unknown;
}

/** The arguments and context of a command. */
export interface Invocation {
  readonly client: Client;
  readonly values: Readonly<Record<string, string | boolean | undefined>>;
  readonly args: readonly string[];
  /** Prints a watch event when it arrives. */
  readonly onEvent: (event: WatchEvent) => void;
  /** Returns a value or an id as the output shows it; unchanged when absent. */
  readonly shown?: (text: string) => string;
  /** Reads a text file. Absent in the playground, which runs these commands in a browser. */
  readonly readFile?: (path: string) => Promise<string>;
  /** Prints answers until the user stops it, which aborts the signal. Absent in the playground. */
  readonly follow?: (answers: (signal: AbortSignal) => AsyncIterable<Answer>) => Promise<void>;
}

export interface Command {
  readonly usage: string;
  /** The number of positional arguments. */
  readonly args: readonly [min: number, max: number];
  readonly options?: NonNullable<ParseArgsConfig['options']>;
  run(call: Invocation): Promise<Answer>;
}

const flag = (short: string) => ({ type: 'boolean', short }) as const;
const text = (short: string) => ({ type: 'string', short }) as const;
const STAT = { stat: flag('s') };
const WATCH = { watch: flag('w') };
const BASE64 = { base64: flag('b') };
const RECURSIVE = { recursive: flag('R') };
const VERSION = { version: text('v') };

/** The default number of znodes that `deleteall` deletes in one multi. */
const BATCH = 1_000;

const COMMANDS: Readonly<Record<string, Command>> = {
  create: {
    usage: 'create [-s] [-e] [-c] [-t ttl] path [data] [acl]',
    args: [1, 3],
    options: { sequential: flag('s'), ephemeral: flag('e'), container: flag('c'), ttl: text('t') },
    run: create,
  },
  get: { usage: 'get [-s] [-w] [-b|-x] path', args: [1, 1], options: { ...STAT, ...WATCH, ...BASE64, hex: flag('x') }, run: get },
  set: { usage: 'set [-s] [-b] [-v version] path data', args: [2, 2], options: { ...STAT, ...VERSION, ...BASE64 }, run: set },
  ls: { usage: 'ls [-s] [-w] [-R] path', args: [1, 1], options: { ...STAT, ...WATCH, ...RECURSIVE }, run: ls },
  stat: { usage: 'stat [-w] path', args: [1, 1], options: WATCH, run: stat },
  delete: { usage: 'delete [-v version] path', args: [1, 1], options: VERSION, run: remove },
  deleteall: { usage: 'deleteall [-b batch size] path', args: [1, 1], options: { batch: text('b') }, run: removeAll },
  getAcl: { usage: 'getAcl [-s] path', args: [1, 1], options: STAT, run: getAcl },
  setAcl: { usage: 'setAcl [-s] [-v version] [-R] path acl', args: [2, 2], options: { ...STAT, ...VERSION, ...RECURSIVE }, run: setAcl },
  addauth: { usage: 'addauth scheme auth', args: [1, 2], run: addAuth },
  sync: { usage: 'sync path', args: [1, 1], run: sync },
  getEphemerals: { usage: 'getEphemerals [path]', args: [0, 1], run: getEphemerals },
  getAllChildrenNumber: { usage: 'getAllChildrenNumber path', args: [1, 1], run: getAllChildrenNumber },
  addWatch: { usage: 'addWatch [-m PERSISTENT|PERSISTENT_RECURSIVE] path', args: [1, 1], options: { mode: text('m') }, run: addWatch },
  removewatches: {
    usage: 'removewatches [-c|-d|-a] [-l] path',
    args: [1, 1],
    options: { children: flag('c'), data: flag('d'), any: flag('a'), local: flag('l') },
    run: removeWatches,
  },
  changes: {
    usage: 'changes [-a NOW|cursor] [-n nodesMax] path',
    args: [1, 1],
    options: { after: text('a'), nodes: text('n') },
    run: changes,
  },
  setquota: { usage: 'setquota [-n|-N znodes] [-b|-B bytes] path', args: [1, 1], options: QUOTA_NUMBERS, run: setQuota },
  listquota: { usage: 'listquota path', args: [1, 1], run: listQuota },
  delquota: { usage: 'delquota [-n|-N|-b|-B] path', args: [1, 1], options: QUOTA_FLAGS, run: deleteQuota },
  config: { usage: 'config [-c] [-s] [-w]', args: [0, 0], options: { ...STAT, ...WATCH, clients: flag('c') }, run: config },
  reconfig: { usage: RECONFIG_USAGE, args: [0, 0], options: { ...STAT, ...VERSION, ...RECONFIG_OPTIONS }, run: reconfig },
  whoami: { usage: 'whoami', args: [0, 0], run: whoAmI },
  version: { usage: 'version', args: [0, 0], run: version },
};

export const commands: ReadonlyMap<string, Command> = new Map(Object.entries(COMMANDS));

async function create({ client, values, args: [path = '', data = '', acl] }: Invocation): Promise<Answer> {
  const { ttl } = values;
  const mode = createModeOf(values);
  const created = await client.create(path, data, {
    mode,
    ...(typeof ttl === 'string' && { ttlMs: numberOf('-t', ttl, { isSigned: true }) }),
    ...(acl !== undefined && { acl: aclOf(acl) }),
  });
  return { text: `Created ${created.path}`, json: { path: created.path, stat: statJson(created.stat) } };
}

function createModeOf({ sequential = false, ephemeral = false, container = false, ttl }: Invocation['values']): CreateMode {
  const lasting = [ephemeral, container, ttl !== undefined].filter(Boolean).length;
  if (lasting > 1 || (container && sequential)) throw new UsageError('-e, -c and -t exclude each other, and -c goes without -s');
  if (container) return CreateMode.CONTAINER;
  if (ttl !== undefined) return sequential ? CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL : CreateMode.PERSISTENT_WITH_TTL;
  if (ephemeral) return sequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
  return sequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
}

async function get({ client, shown = String, values, args: [path = ''], onEvent }: Invocation): Promise<Answer> {
  const { data, stat } = await client.getData(path, values.watch === true ? { watch: onEvent } : {});
  if (values.hex === true) return withStat(values, hexDump(data), { base64: toBase64(data) }, stat);
  if (values.base64 === true) return withStat(values, toBase64(data), { base64: toBase64(data) }, stat);
  return withStat(values, shown(new TextDecoder().decode(data)), dataJson(data), stat);
}

async function set({ client, values, args: [path = '', data = ''] }: Invocation): Promise<Answer> {
  const stat = await client.setData(path, values.base64 === true ? fromBase64(data) : data, versionOf(values));
  return { text: values.stat === true ? statText(stat) : '', json: { stat: statJson(stat) } };
}

async function ls({ client, values, args: [path = ''], onEvent }: Invocation): Promise<Answer> {
  if (values.recursive === true) {
    const paths = await descendants(client, path);
    return { text: paths.join('\n'), json: { paths } };
  }
  const { children, stat } = await client.getChildren(path, values.watch === true ? { watch: onEvent } : {});
  children.sort();
  return withStat(values, `[${children.join(', ')}]`, { children }, stat);
}

async function stat({ client, values, args: [path = ''], onEvent }: Invocation): Promise<Answer> {
  const found = await client.exists(path, values.watch === true ? { watch: onEvent } : {});
  if (found === undefined) throw new Error(`Node does not exist: ${path}`);
  return { text: statText(found), json: { stat: statJson(found) } };
}

async function remove({ client, values, args: [path = ''] }: Invocation): Promise<Answer> {
  await client.delete(path, versionOf(values));
  return { text: '', json: {} };
}

/**
 * Deletes a subtree in batches, leaves first. Fails with NOT_EMPTY if another client creates a
 * znode in it meanwhile.
 */
async function removeAll({ client, values, args: [path = ''] }: Invocation): Promise<Answer> {
  const batch = typeof values.batch === 'string' ? numberOf('-b', values.batch) : BATCH;
  if (batch === 0) throw new UsageError('-b takes a number above 0');
  const paths = (await descendants(client, path)).reverse();
  try {
    for (const some of pathBatches(client, paths, batch)) await client.multi(some.map((each) => ({ op: 'delete', path: each }) as const));
  } catch (error) {
    if (!isZooKeeperError(error, 'NO_NODE') && !isZooKeeperError(error, 'NOT_EMPTY')) throw error;
    // The subtree is in use, and has changed since it was listed.
    await client.deleteSubtree(path);
  }
  return { text: '', json: { deleted: paths.length } };
}

/**
 * Lists a subtree in pre-order, with children sorted by name. Skips znodes that are deleted
 * meanwhile.
 */
async function descendants(client: Client, path: string): Promise<string[]> {
  const paths: string[] = [];
  const next = [path];
  for (let at = next.pop(); at !== undefined; at = next.pop()) {
    try {
      const children = await allChildren(client, at);
      paths.push(at);
      for (const child of children.sort().reverse()) next.push(joinPath(at, child));
    } catch (error) {
      if (at === path || !isZooKeeperError(error, 'NO_NODE')) throw error;
    }
  }
  return paths;
}

async function getAcl({ client, shown = String, values, args: [path = ''] }: Invocation): Promise<Answer> {
  const { acl, stat } = await client.getACL(path);
  return withStat(values, aclText(acl, shown), { acl: acl.map(({ perms, id }) => ({ ...id, perms: permissionLetters(perms) })) }, stat);
}

async function setAcl({ client, values, args: [path = '', given = ''] }: Invocation): Promise<Answer> {
  const acl = aclOf(given);
  if (values.recursive === true && values.version !== undefined) throw new UsageError('-v guards one znode: leave it out with -R');
  // The listing comes first, because the new ACL may forbid it.
  const below = values.recursive === true ? (await descendants(client, path)).slice(1) : [];
  // Children come first, so that a znode with the new ACL shows that all below it have it too.
  await inBatches(below.reverse(), (each) => unless('NO_NODE', client.setACL(each, acl)));
  const stat = await client.setACL(path, acl, versionOf(values));
  return { text: values.stat === true ? statText(stat) : '', json: { stat: statJson(stat) } };
}

async function addAuth({ client, args: [scheme = '', auth = ''] }: Invocation): Promise<Answer> {
  await client.addAuth(scheme, auth);
  return { text: '', json: {} };
}

async function sync({ client, args: [path = ''] }: Invocation): Promise<Answer> {
  await client.sync(path);
  return { text: 'Sync is OK', json: {} };
}

async function getEphemerals({ client, args: [path = '/'] }: Invocation): Promise<Answer> {
  const ephemerals = await client.getEphemerals(path);
  return { text: `[${ephemerals.join(', ')}]`, json: { ephemerals } };
}

async function getAllChildrenNumber({ client, args: [path = ''] }: Invocation): Promise<Answer> {
  const number = await client.getAllChildrenNumber(path);
  return { text: String(number), json: { number } };
}

async function addWatch({ client, values, args: [path = ''], onEvent }: Invocation): Promise<Answer> {
  const { mode = 'PERSISTENT_RECURSIVE' } = values;
  if (mode !== 'PERSISTENT' && mode !== 'PERSISTENT_RECURSIVE') throw new UsageError('-m takes PERSISTENT or PERSISTENT_RECURSIVE');
  await client.addWatch(path, { recursive: mode === 'PERSISTENT_RECURSIVE', watch: onEvent });
  return { text: '', json: {} };
}

async function removeWatches({ client, values, args: [path = ''] }: Invocation): Promise<Answer> {
  const type = values.children === true ? WatcherType.children : values.data === true ? WatcherType.data : WatcherType.any;
  await client.removeWatches(path, { type, local: values.local === true });
  return { text: '', json: {} };
}

async function whoAmI({ client, shown = String }: Invocation): Promise<Answer> {
  const ids = await client.whoAmI();
  return { text: ['Auth scheme: User', ...ids.map(({ scheme, id }) => shown(`${scheme}: ${id}`))].join('\n'), json: { ids } };
}

function version(): Promise<Answer> {
  return Promise.resolve({ text: `ZooKeeper CLI version: ${FULL_VERSION}`, json: { version: FULL_VERSION } });
}

function versionOf({ version: given }: Invocation['values']): { readonly version?: number } {
  return typeof given === 'string' ? { version: numberOf('-v', given, { isSigned: true }) } : {};
}

function aclOf(given: string): readonly Acl[] {
  const acl = parseAcl(given);
  if (typeof acl === 'string') throw new UsageError(acl);
  return acl;
}
