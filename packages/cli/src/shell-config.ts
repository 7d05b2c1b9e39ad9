/** The shell's `config` and `reconfig` (ZooKeeper: `GetConfigCommand`, `ReconfigCommand`). */
import type { ConfigChange, StoredConfig } from '@quorate/client';
import { formatConfig, hostPort, parseConfig } from '@quorate/protocol/internal';
import { UsageError } from './io.js';
import type { Answer, Invocation } from './shell-commands.js';
import { withStat } from './shell-text.js';

export const RECONFIG_USAGE = 'reconfig [-s] [-v version] -file path | -members line,… | [-add line,…] [-remove sid,…]';

const TEXT = { type: 'string' } as const;
export const RECONFIG_OPTIONS = { file: TEXT, members: TEXT, add: TEXT, remove: TEXT };

export async function config({ client, values, onEvent }: Invocation): Promise<Answer> {
  const stored = await client.config(values.watch === true ? { watch: onEvent } : {});
  return withStat(values, values.clients === true ? clientsText(stored) : stored.text, { data: stored.text }, stored.stat);
}

export async function reconfig({ client, values, readFile }: Invocation): Promise<Answer> {
  const stored = await client.reconfig({ ...(await changeOf(values, readFile)), fromConfig: versionOf(values) });
  return withStat(values, `Committed new configuration:\n${stored.text}`, { data: stored.text }, stored.stat);
}

/** Returns the version and the client addresses. */
function clientsText({ version, addresses }: StoredConfig): string {
  const clients = [...(addresses?.values() ?? [])].flatMap(({ client }) => client ?? []);
  return `${version.toString(16)} ${clients.map(({ host = '0.0.0.0', port }) => hostPort(host, port)).join(',')}`;
}

async function changeOf({ file, members, add, remove }: Invocation['values'], readFile: Invocation['readFile']): Promise<ConfigChange> {
  if ((file ?? members) !== undefined && (add ?? remove) !== undefined)
    throw new UsageError(
      "Can't use -file or -members together with -add or -remove (mixing incremental and non-incremental modes is not allowed)",
    );
  if (file !== undefined && members !== undefined)
    throw new UsageError("Can't use -file and -members together (conflicting non-incremental modes)");
  if (typeof file === 'string') return { members: await linesIn(file, readFile) };
  if ([members, add, remove].flatMap(itemsOf).length === 0) throw new UsageError(RECONFIG_USAGE);
  if (!itemsOf(remove).every((sid) => /^\d+$/.test(sid)))
    throw new UsageError(`-remove takes sids like 3,4, not ${JSON.stringify(remove)}`);
  return { members: itemsOf(members), joining: itemsOf(add), leaving: itemsOf(remove).map(Number) };
}

/** Splits a list at its commas. Like zkCli.sh, it converts the items to lower case. */
function itemsOf(list: Invocation['values'][string]): string[] {
  const items = typeof list === 'string' ? list.toLowerCase().split(',') : [];
  return items.map((item) => item.trim()).filter((item) => item !== '');
}

async function linesIn(file: string, readFile: Invocation['readFile']): Promise<string[]> {
  if (readFile === undefined) throw new UsageError('this shell has no files: use -members');
  try {
    return formatConfig(parseConfig(await readFile(file))).split('\n');
  } catch (error) {
    throw new UsageError(`Error processing ${file}: ${(error as Error).message}`);
  }
}

function versionOf({ version }: Invocation['values']): number | undefined {
  if (version === undefined) return undefined;
  const number = Number(`0x${version}`);
  if (!Number.isSafeInteger(number)) throw new UsageError('-v must be followed by a long (configuration version)');
  return number;
}
