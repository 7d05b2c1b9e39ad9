/**
 * Finds the flags that Apache's server may have got from places that `serve` does not apply. The
 * server refuses to start if a restriction stands only there, or if such a script cannot be read.
 */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { lenientFileText } from '@quorate/protocol/internal';
import { UsageError } from './io.js';
import { jvmProperties } from './jvm-flags.js';

/** The scripts that zkEnv.sh runs from the folder of zoo.cfg, and that of Debian's package. */
const SCRIPTS = ['java.env', 'zookeeper-env.sh', 'environment'];

/** The variables of Java itself, of Debian's service and of Kafka's scripts. */
const VARIABLES = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS', 'JAVA_OPTS', 'KAFKA_OPTS', 'EXTRA_ARGS'];

/** A comment, or a word of the shell with its quoted parts. */
const TOKEN = /#.*|(?:"(?:\\[\s\S]|[^"\\])*"|'[^']*'|\\[\s\S]|[^\s"'\\;])+/g;

type Flags = readonly (readonly [name: string, value: string])[];

/** Returns the system properties of each such place, by its path or its name. */
export function unreadFlags(zooCfg: string): ReadonlyMap<string, Flags> {
  const scripts = SCRIPTS.map((name) => join(dirname(zooCfg), name));
  return new Map([
    ...scripts.map((path) => [path, propertiesOfScript(scriptAt(path))] as const),
    ...VARIABLES.map((name) => [name, [...jvmProperties(process.env[name]?.replace(/["']/g, ''))]] as const),
  ]);
}

/** Returns all `-D` flags that a script mentions for the server, whatever its conditions are. */
function propertiesOfScript(text: string): Flags {
  const words = (text.replace(/\\\r?\n/g, '').match(TOKEN) ?? []).filter((token) => !/^(?:#|CLIENT_JVMFLAGS\+?=)/.test(token));
  const flags = words.flatMap((word) => word.replace(/["'\\]/g, '').split(/(?=-D|[)}](?:\s|$))/));
  // A later flag may stand in another branch, so it overrides none.
  return flags.flatMap((flag) => [...jvmProperties(flag)]);
}

function scriptAt(path: string): string {
  try {
    return lenientFileText(readFileSync(path));
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR' || code === 'EISDIR') return '';
    throw new UsageError(`${path} may restrict access, but cannot be read (${message}): let this user read it, or move it away`, { cause });
  }
}
