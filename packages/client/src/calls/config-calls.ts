/**
 * The calls that read and change the members of an ensemble (ZooKeeper: `ZooKeeper.getConfig`,
 * `ZooKeeperAdmin.reconfigure`).
 */
import {
  CONFIG_PATH,
  checkRequiredOptions,
  checkString,
  checkWhole,
  type EnsembleConfig,
  type ErrorName,
  OpCode,
  parseConfig,
  type ReconfigRequest,
  type Request,
  type Response,
  type Stat,
  ZooKeeperError,
} from '@quorate/protocol/internal';
import { PromiseCall } from './promise-call.js';
import * as select from './results.js';
import type { Watcher } from './watcher.js';

/** A change of members: either `joining` and `leaving`, or `members`. */
export interface ConfigChange {
  /** The servers to add or alter, each like `server.4=zk4:2888:3888:participant;2181`. */
  readonly joining?: readonly string[] | undefined;
  /** The sids of the servers to remove. */
  readonly leaving?: readonly number[] | undefined;
  /** All lines of the new configuration. Only this form can have `group.N` and `weight.N`. */
  readonly members?: readonly string[] | undefined;
  /** The `version` that the current configuration must have; any when absent or −1. */
  readonly fromConfig?: number | undefined;
}

/** A configuration with its source. `text` and `stat` are not enumerable, so a copy drops them. */
export interface StoredConfig extends EnsembleConfig {
  /** The data of `/zookeeper/config`. */
  readonly text: string;
  readonly stat: Stat;
}

const REFUSALS: Partial<Record<ErrorName, string>> = {
  RECONFIG_DISABLED: 'start every server with reconfigEnabled',
  UNIMPLEMENTED: 'a standalone server cannot be reconfigured: start it with standaloneEnabled=false',
  RECONFIG_IN_PROGRESS: 'another change is not complete yet: try again',
  BAD_VERSION: 'the configuration no longer has the version fromConfig: read it again with config()',
  NEW_CONFIG_NO_QUORUM: 'too few of the new voters follow the leader: start them first, and try again once they have caught up',
  NO_AUTH: `this needs the permission to write ${CONFIG_PATH}: authenticate as the superuser, or have its ACL changed`,
  BAD_ARGUMENTS:
    'each member needs ports of its own and a joining one a ;clientPort, a voter must remain (two with standaloneEnabled), and groups change only by members',
};

/** A getData of the configuration, or a reconfig. */
export class ConfigCall extends PromiseCall<StoredConfig> {
  constructor(request: Request, watcher?: Watcher) {
    super(request, watcher, storedConfig);
  }

  protected override explain(code: ErrorName): string | undefined {
    return this.request.type === OpCode.reconfig ? REFUSALS[code] : undefined;
  }
}

/**
 * Returns the request for a change.
 *
 * @throws TypeError if the change has a wrong shape.
 * @throws ZooKeeperError BAD_ARGUMENTS if a line is malformed.
 */
export function reconfigRequest(change: ConfigChange): ReconfigRequest {
  checkRequiredOptions('a change', change, ['joining', 'leaving', 'members', 'fromConfig']);
  const { joining = [], leaving = [], members = [], fromConfig = -1 } = change;
  for (const [name, list] of Object.entries({ joining, leaving, members }))
    if (!Array.isArray(list)) throw new TypeError(`${name} must be an array, not ${String(list)}`);
  if ((joining.length + leaving.length === 0) === (members.length === 0))
    throw new TypeError('a change must name servers either in joining and leaving, or in members');
  for (const line of [...joining, ...members]) checkString('a line of joining or members', line);
  for (const sid of leaving) checkWhole('a sid in leaving', sid, 0, Number.MAX_SAFE_INTEGER);
  checkWhole('fromConfig', fromConfig, -1, Number.MAX_SAFE_INTEGER);
  // ZooKeeper also accepts a joining server as `4=…`.
  const lines = [...joining.map((line) => line.replace(/^\s*(?=\d)/, 'server.')), ...members];
  parseOrThrow(lines.join('\n'), 'BAD_ARGUMENTS', 'reconfig');
  return {
    type: OpCode.reconfig,
    joiningServers: joining.join(',') || null,
    leavingServers: leaving.join(',') || null,
    newMembers: members.join(',') || null,
    curConfigId: BigInt(fromConfig),
  };
}

function storedConfig(body: Response | undefined, { type }: Request): StoredConfig {
  const { data, stat } = select.data(body);
  const text = data.toString();
  const config = parseOrThrow(text, 'MARSHALLING_ERROR', type === OpCode.reconfig ? 'reconfig' : 'config');
  return Object.defineProperties(config, { text: { value: text }, stat: { value: stat } }) as StoredConfig;
}

function parseOrThrow(text: string, code: ErrorName, operation: string): EnsembleConfig {
  try {
    return parseConfig(text);
  } catch (cause) {
    throw new ZooKeeperError(code, `${operation}: ${code}, ${(cause as Error).message}`, { operation, cause });
  }
}
