/** Finds Kerberos's default realm, to which the rule `DEFAULT` of `auth_to_local` applies. */
import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** The depth at which includes end, because a file may include itself. */
const DEPTH_MAX = 5;

/** Returns the first `default_realm` in the files of krb5.conf(5), if there is one. */
export function defaultRealm(paths = process.env.KRB5_CONFIG ?? '/etc/krb5.conf'): string | undefined {
  return realmInFiles(paths.split(delimiter), 0);
}

function realmInFiles(paths: readonly string[], depth: number): string | undefined {
  if (depth > DEPTH_MAX) return undefined;
  for (const path of paths) {
    const realm = realmIn(unlessMissing(() => readFileSync(path, 'utf8')) ?? '', depth);
    if (realm !== undefined) return realm;
  }
  return undefined;
}

function realmIn(text: string, depth: number): string | undefined {
  let section: string | undefined;
  for (const line of text.split('\n').map((raw) => raw.trim())) {
    section = /^\[(.*)\]/.exec(line)?.[1] ?? section;
    const own = section === 'libdefaults' ? /^default_realm\s*=\s*"?([^\s"]+)/.exec(line)?.[1] : undefined;
    const realm = own ?? realmInFiles(includedBy(line), depth + 1);
    if (realm !== undefined) return realm;
  }
  return undefined;
}

function includedBy(line: string): readonly string[] {
  const [, directive, path = ''] = /^(include|includedir)\s+(.+)/.exec(line) ?? [];
  if (directive !== 'includedir') return directive === undefined ? [] : [path];
  const names = unlessMissing(() => readdirSync(path)) ?? [];
  return names
    .filter((name) => /^(?:[\w-]+|[^.].*\.conf)$/.test(name))
    .sort()
    .map((name) => join(path, name));
}

/** Skips what the Kerberos library skips too. Without a realm, no name is shortened by default. */
function unlessMissing<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (['ENOENT', 'EACCES', 'EISDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}
