/**
 * Turns the sections of a `jaas.conf` into credentials (ZooKeeper: `DigestLoginModule`,
 * `SaslServerCallbackHandler`; JDK: `Krb5LoginModule`).
 *
 * No class is loaded. A module whose name ends in `Krb5LoginModule` means Kerberos, and any other
 * means DIGEST-MD5, because people also use Kafka's `PlainLoginModule` for that.
 */
import { readFileSync, statSync } from 'node:fs';
import { homedir, tmpdir, userInfo } from 'node:os';
import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { lenientFileText } from '@quorate/protocol/internal';
import type { AcceptorCredentials, InitiatorCredentials, KerberosLogin } from './credentials.js';
import { expandProperties, type JaasEntry, type JaasSections, parseJaas } from './jaas-syntax.js';

/** Java's system properties, for `${name}` in a value. */
export type JavaProperties = ReadonlyMap<string, string>;

export const JAAS_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Reads a file. The path may have the forms that `java.security.auth.login.config` allows: a
 * `file:` URL, and a leading `=`.
 *
 * @throws Error that names the file, if it cannot be read or has a mistake.
 */
export function readJaas(path: string, properties?: JavaProperties): JaasFile {
  const name = path.replace(/^=/, '');
  let bytes: Uint8Array;
  try {
    const file = name.startsWith('file:') ? fileURLToPath(name) : name;
    if (statSync(file).size > JAAS_BYTES_MAX) throw new Error(`it has more than ${JAAS_BYTES_MAX} bytes`);
    bytes = readFileSync(file);
  } catch (cause) {
    throw new Error(`the JAAS file ${name} cannot be read: ${(cause as Error).message}`, { cause });
  }
  return new JaasFile(lenientFileText(bytes), { path: name, properties });
}

/** The sections of a file. Each error names the file, and has no password. */
export class JaasFile {
  readonly path: string;
  readonly #sections: JaasSections;
  readonly #properties: JavaProperties | undefined;

  constructor(text: string, { path, properties }: { readonly path: string; readonly properties?: JavaProperties | undefined }) {
    this.path = path;
    this.#properties = properties;
    try {
      this.#sections = parseJaas(text);
    } catch (cause) {
      throw new Error(`${path}, ${(cause as Error).message}`, { cause });
    }
  }

  /** Returns true if the section exists. To Java, a section without a module does not. */
  has(section: string): boolean {
    return (this.#sections.get(section)?.length ?? 0) > 0;
  }

  /** Returns the credentials of a section such as `Client` or `QuorumLearner`. */
  initiator(section: string): InitiatorCredentials {
    const entries = this.#entries(section);
    const kerberos = entries.find(isKerberos);
    if (kerberos !== undefined) return this.#kerberosLogin(section, kerberos);
    const options = entries.find((entry) => entry.options.has('username'))?.options;
    const username = options?.get('username');
    const password = options?.get('password');
    if (username === undefined || password === undefined)
      throw this.#mistake(section, 'needs the options username and password, or a Krb5LoginModule');
    return { mechanism: 'DIGEST-MD5', username, password };
  }

  /** Returns the credentials of a section such as `Server` or `QuorumServer`. */
  acceptor(section: string): AcceptorCredentials {
    const entries = this.#entries(section);
    const kerberos = entries.find(isKerberos);
    if (kerberos === undefined) {
      const users = entries.flatMap(({ options }) => [...options]).filter(([key]) => key.startsWith('user_'));
      return { mechanism: 'DIGEST-MD5', users: new Map(users.map(([key, password]) => [key.slice('user_'.length), password])) };
    }
    if (!isOn(kerberos, 'useKeyTab')) throw this.#mistake(section, 'needs useKeyTab=true and keyTab, because a server needs its key');
    const principal = kerberos.options.get('principal');
    return { mechanism: 'GSSAPI', principal: principal === '*' ? undefined : principal, keytab: keytabOf(kerberos) };
  }

  #kerberosLogin(section: string, entry: JaasEntry): KerberosLogin {
    const keytab = isOn(entry, 'useKeyTab') ? keytabOf(entry) : undefined;
    const ticketCache = isOn(entry, 'useTicketCache') ? (entry.options.get('ticketCache') ?? true) : undefined;
    if (keytab === undefined && ticketCache === undefined)
      throw this.#mistake(section, 'needs useKeyTab=true and keyTab, or useTicketCache=true');
    return { mechanism: 'GSSAPI', principal: entry.options.get('principal'), keytab, ticketCache };
  }

  /** Expands only this section, because others may use properties that only their programs set. */
  #entries(section: string): JaasEntry[] {
    if (!this.has(section)) {
      const others = [...this.#sections.keys()].filter((name) => this.has(name)).map((name) => JSON.stringify(name));
      throw new Error(`${this.path} has no section ${JSON.stringify(section)}${others.length > 0 ? `, only ${others.join(', ')}` : ''}`);
    }
    return (this.#sections.get(section) ?? []).map((entry) => ({
      ...entry,
      options: new Map([...entry.options].map(([key, value]) => [key, this.#expand(section, [key, value])])),
    }));
  }

  #expand(section: string, [key, value]: readonly [string, string]): string {
    const expanded = expandProperties(value, (name) => {
      const property = this.#properties?.get(name) ?? knownProperty(name);
      if (property !== undefined) return property;
      const which = ['keyTab', 'ticketCache', 'principal'].includes(key) ? name : '…';
      throw this.#mistake(section, `has \${${which}} in ${key}, but no such property is set`);
    });
    if (expanded === '' && value !== '') throw this.#mistake(section, `has a property in ${key} that is empty`);
    return expanded;
  }

  #mistake(section: string, what: string): Error {
    return new Error(`${this.path}: the section ${JSON.stringify(section)} ${what}`);
  }
}

function isKerberos({ module }: JaasEntry): boolean {
  return module.endsWith('Krb5LoginModule');
}

function isOn({ options }: JaasEntry, key: string): boolean {
  return options.get(key)?.toLowerCase() === 'true';
}

function keytabOf({ options }: JaasEntry): string | undefined {
  return options.get('keyTab')?.replace(/^file:/i, '');
}

/** Returns undefined if the system has no answer, as for a user without an entry in passwd. */
function knownProperty(name: string): string | undefined {
  try {
    return standardProperty(name);
  } catch {
    return undefined;
  }
}

/** Returns one of the properties that every Java program has. */
function standardProperty(name: string): string | undefined {
  switch (name) {
    case '/':
    case 'file.separator':
      return sep;
    case 'user.home':
      return homedir();
    case 'user.name':
      return userInfo().username;
    case 'user.dir':
      return process.cwd();
    case 'java.io.tmpdir':
      return tmpdir();
    default:
      return undefined;
  }
}
