/**
 * Looks up the SRV records of a service. Node's resolver takes the name as it is, so this applies
 * the search domains of resolv.conf(5). In Kubernetes, `_client._tcp.quorate` needs them.
 */
import dns, { type SrvRecord } from 'node:dns';
import fs from 'node:fs';

/** The errors that say that a name has no records. Any other error ends the search. */
const NO_RECORDS: ReadonlySet<string | undefined> = new Set([dns.NOTFOUND, dns.NODATA]);

/** Reports the records of the first name that has any, or else the first error. */
export function findService(service: string, done: (error: Error | null, found: readonly SrvRecord[]) => void): void {
  const ask = ([name = service, ...others]: readonly string[], fault: Error | null = null): void =>
    dns.resolveSrv(name, (error, records) => {
      if (!error && records.length > 0) done(null, records);
      else if (error && !NO_RECORDS.has(error.code)) done(error, []);
      else if (others.length > 0) ask(others, fault ?? error);
      else done(fault ?? error, []);
    });
  ask(searchedNames(service, resolverSettings()));
}

/** Returns the names to try for `name`, in order, given the text of a resolv.conf. */
function searchedNames(name: string, settings: string): readonly string[] {
  if (name.endsWith('.')) return [name];
  const domains = [...settings.matchAll(/^(?:search|domain)[ \t]+([^#;\n]*)/gm)].at(-1)?.[1]?.match(/\S+/g) ?? [];
  const ndots = Number([...settings.matchAll(/^options\b.*\bndots:(\d+)/gm)].at(-1)?.[1] ?? 1);
  const longer = domains.filter((domain) => domain !== '.').map((domain) => `${name}.${domain}`);
  return name.split('.').length > ndots ? [name, ...longer] : [...longer, name];
}

/** Returns resolv.conf, followed by the environment variables that override it. */
function resolverSettings(): string {
  try {
    const { LOCALDOMAIN: domains, RES_OPTIONS: options } = process.env;
    return [fs.readFileSync('/etc/resolv.conf', 'utf8'), domains && `search ${domains}`, options && `options ${options}`].join('\n');
  } catch {
    // Windows has no such file.
    return '';
  }
}
