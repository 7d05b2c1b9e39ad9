/**
 * Runs a Kerberos KDC (Debian's `krb5-kdc`, `krb5-admin-server` and `krb5-user`) on 127.0.0.1, with
 * its own `krb5.conf` in a temporary folder. Nothing is looked up in DNS.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from './free-ports.ts';

export const REALM = 'QUORATE.TEST';

const KDC = '/usr/sbin/krb5kdc';

export class Kdc {
  readonly folder = mkdtempSync(join(tmpdir(), 'quorate-kdc-'));
  readonly krb5Conf = join(this.folder, 'krb5.conf');
  /** The variables that make a process use this KDC, and no file of the machine. */
  readonly env = {
    KRB5_CONFIG: this.krb5Conf,
    KRB5_KDC_PROFILE: this.krb5Conf,
    KRB5CCNAME: `FILE:${join(this.folder, 'default.cache')}`,
    KRB5_KTNAME: join(this.folder, 'no.keytab'),
    KRB5_CLIENT_KTNAME: join(this.folder, 'no.keytab'),
    KRB5RCACHEDIR: this.folder,
  };
  /** The option that makes Java use this KDC. */
  readonly javaOption = `-Djava.security.krb5.conf=${this.krb5Conf}`;
  readonly realm: string;
  #process: ChildProcess | undefined;

  private constructor(realm: string) {
    this.realm = realm;
  }

  /**
   * Creates a realm and starts its KDC. If it is `REALM`, this process and its later children then
   * use it. Any other realm is used only through `env`.
   */
  static async start(realm = REALM): Promise<Kdc> {
    if (!existsSync(KDC)) throw new RangeError(`there is no ${KDC}: install Debian's krb5-kdc, krb5-admin-server and krb5-user`);
    const [port] = await freePorts(1);
    const kdc = new Kdc(realm);
    writeFileSync(kdc.krb5Conf, krb5Conf(kdc, `127.0.0.1:${port}`));
    if (realm === REALM) Object.assign(process.env, kdc.env);
    kdc.#run('/usr/sbin/kdb5_util', ['create', '-s', '-r', realm, '-P', 'master']);
    await kdc.resume();
    return kdc;
  }

  /**
   * Adds principals such as `zookeeper/localhost`, and returns the path of a keytab with their
   * keys. A principal that exists gets a new key, so its earlier keytabs no longer work.
   */
  keytab(name: string, ...principals: readonly string[]): string {
    const path = join(this.folder, `${name}.keytab`);
    this.admin(...principals.flatMap((principal) => [`addprinc -randkey ${principal}`, `ktadd -k ${path} ${principal}`]));
    return path;
  }

  /** Runs commands of `kadmin`. */
  admin(...commands: readonly string[]): void {
    this.#run('/usr/sbin/kadmin.local', ['-r', this.realm, '-p', 'admin'], `${commands.join('\n')}\n`);
  }

  /** Fetches a ticket, and returns the path of its cache. */
  kinit(principal: string, { keytab, cache = join(this.folder, 'default.cache'), lifetime = '1h' }: KinitOptions): string {
    this.#run('kinit', ['-k', '-t', keytab, '-c', cache, '-l', lifetime, principal]);
    return cache;
  }

  /** Starts the KDC, also after `stop`, and resolves when it listens. */
  async resume(): Promise<void> {
    const child = spawn(KDC, ['-n', '-r', this.realm], { env: { ...process.env, ...this.env }, stdio: ['ignore', 'ignore', 'pipe'] });
    this.#process = child;
    const kill = (): void => void child.kill('SIGKILL');
    process.once('exit', kill);
    child.once('exit', () => process.off('exit', kill));
    let log = '';
    await new Promise<void>((resolve, reject) => {
      child.stderr.on('data', (chunk) => {
        log = (log + chunk).slice(-4096);
        if (log.includes('commencing operation')) resolve();
      });
      child.once('error', reject).once('exit', () => reject(new Error(`the KDC has ended: ${log}`)));
    });
  }

  /** Makes the KDC accept connections and answer none, until `stop`. */
  freeze(): void {
    this.#process?.kill('SIGSTOP');
  }

  async stop(): Promise<void> {
    const child = this.#process;
    this.#process = undefined;
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  }

  async close(): Promise<void> {
    await this.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }

  #run(program: string, args: readonly string[], input = ''): void {
    execFileSync(program, args, { env: { ...process.env, ...this.env }, input, stdio: 'pipe' });
  }
}

export interface KinitOptions {
  readonly keytab: string;
  /** The path of the cache. Defaults to the cache that `env` names. */
  readonly cache?: string;
  /** A time such as `2s`. */
  readonly lifetime?: string;
}

/** Returns a section of a `jaas.conf` that logs in from a keytab. */
export function keytabSection(section: string, { principal, keytab }: { readonly principal: string; readonly keytab: string }): string {
  const options = `useKeyTab=true keyTab="${keytab}" storeKey=true useTicketCache=false principal="${principal}"`;
  return `${section} {\n  com.sun.security.auth.module.Krb5LoginModule required\n  ${options};\n};\n`;
}

function krb5Conf({ folder, realm }: Kdc, address: string): string {
  return `[libdefaults]
  default_realm = ${realm}
  dns_lookup_kdc = false
  dns_lookup_realm = false
  dns_uri_lookup = false
  dns_canonicalize_hostname = false
  rdns = false
  udp_preference_limit = 1
[realms]
  ${realm} = {
    kdc = ${address}
    kdc_listen = ${address}
    kdc_tcp_listen = ${address}
    database_name = ${folder}/principals
    key_stash_file = ${folder}/stash
    acl_file = ${folder}/acl
  }
[logging]
  kdc = STDERR
`;
}
