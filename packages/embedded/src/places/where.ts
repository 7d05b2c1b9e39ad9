/** The ways to say where the servers run, for `openCoordinator` and `openEnsemble`. */
import type { Client } from '@quorate/client';
import type { ConnectorTls, SaslLogin } from '@quorate/connect';
import { checkBoolean, checkNames } from '@quorate/protocol/internal';
import { looksLikePath } from '@quorate/system/internal';
import type { EnsembleMedium, Sid } from 'quorate';
import type { JoinOptions } from '../join/join-options.js';
import { directoryOf } from './file-url.js';

/** Separate servers that need more than a connect string. */
export interface SecuredServers {
  /** A connect string, such as `'zk1:2281,zk2:2281/shop'`. */
  readonly connect: string;
  /** The TLS settings; plain TCP by default. */
  readonly tls?: ConnectorTls | undefined;
  /** The login by Kerberos or DIGEST-MD5; none by default. */
  readonly sasl?: SaslLogin | undefined;
  /** The `user:password` of a digest id; none by default. */
  readonly auth?: string | undefined;
  /** False to use any server of the list. By default, sessions go to Quorate's leader. */
  readonly preferLeader?: boolean | undefined;
}

/**
 * Servers on your own network.
 *
 * @inline
 */
export interface MediumServers extends Pick<SecuredServers, 'auth' | 'sasl'> {
  readonly medium: EnsembleMedium;
  /** The sids of the servers that sessions may use. */
  readonly servers: readonly Sid[];
}

/** A source of sessions, such as an `Ensemble`, or an `Actor` of `underFaults`. */
export interface SessionSource {
  /** @param options are absent unless the caller has chosen a timeout. */
  connect(options?: { readonly sessionTimeoutMs: number }): Promise<Client>;
}

/**
 * The place where the servers run.
 *
 * - `'memory'`: in this process, for tests. `'memory:3/app'` has three servers and a chroot.
 * - `'file:DIRECTORY'`, or such a URL: in one of the processes that name the directory.
 * - `{ join }`: in the instances of the service, with the options of `joinEnsemble`.
 * - A connect string, or `{ connect, tls, auth, sasl }`: on separate servers.
 * - `{ medium, servers, auth, sasl }`: on servers that have the option `medium`.
 * - An `Ensemble`, or any other object whose `connect()` returns a client.
 *
 * The directory of `file:` is taken as written, except in a URL, and a relative one starts at the
 * working directory. It gets a `.gitignore`, which covers only `local` and `store` if there are
 * other files. In a folder that a build deletes, a link, a mount and `node_modules/.cache` pass,
 * and an existing store goes on with a warning. On NFS and similar mounts, `backup` and `doctor`
 * work from both sides, and a start after a reboot needs space for a copy of one file of the log.
 * If the directory is removed, replaced or overwritten, the host logs an error and acknowledges
 * nothing more, unless it misses a copy during a write. Fencing tokens go on rising. A process goes
 * on if its own release is deleted.
 *
 * A stopped guest, or a process whose event loop is blocked, loses its holds when its session
 * expires. That harms no other process, even if the host is blocked. If the host is stopped, the
 * others report its pid in their log and `health` after about 2 s, and their tasks abort after two
 * thirds of a session. Its own tasks abort when it continues.
 *
 * A take-over is logged as a warning only if it takes long. If a guest is blocked, the next one
 * takes over half a second later. On macOS, the host cannot notice that a worker thread has ended.
 * Two seconds after its start, a host logs what sessions hold whose death it cannot prove. A change
 * of host does not restart their timeout, except on a stalling disk or after a pause of hours.
 *
 * Opening waits for a take-over or a silent host until its `signal` aborts. It waits for a slow
 * server as long as a session lasts, and logs that after 4 s. It rejects after 4 s of refused
 * connections. The host's `close` waits 10 s for its server, and then resolves with a warning.
 *
 * With `join`, options cannot be functions, except `logger`, `resolve` and `tlsFiles`, because they
 * move to a thread. The processes of a computer need the same options, and each keeps such a
 * thread. Opening logs what it waits for. `health` includes the member's readiness, but with a
 * degraded disk the coordinator keeps its locks and goes on. A host that gets SIGTERM or SIGINT
 * retires the member, and no process of its computer is ready until another has taken over. nodemon
 * restarts a joining instance a few times, because that writes `instance.json`. For `metrics` or
 * `webSocket`, the thread loads the installed `prom-client` and `ws`. In a bundle or under
 * Plug'n'Play, your thread runs them, so those ports wait for your event loop, and the `nodejs_`
 * metrics describe your thread.
 *
 * Under `--permission`, a directory is refused with the flags that are missing. A permission that
 * is dropped later stops no running server. Outside the directory, the threads flush its parents,
 * load dependencies, use the compile cache, and ask the system about the process and the volume.
 *
 * On separate servers, `auth` is the `user:password` of the `digest` scheme. With a final line end,
 * it logs in both with and without that. `sasl` uses the exact password. A coordinator moves to the
 * leader a second or two after each election, which the log shows as a lost connection. The check
 * for different standalone servers waits a second for a silent address, so give a `signal` more
 * time than that. There is no such check if a member of an ensemble answers.
 */
export type Where = string | URL | { readonly join: JoinOptions } | SecuredServers | MediumServers | SessionSource;

export type ParsedWhere =
  | { readonly kind: 'memory'; readonly address: string }
  | { readonly kind: 'file'; readonly directory: string }
  | { readonly kind: 'join'; readonly options: JoinOptions }
  | { readonly kind: 'servers'; readonly servers: SecuredServers }
  | { readonly kind: 'medium'; readonly servers: MediumServers }
  | { readonly kind: 'source'; readonly source: SessionSource };

const FORMS =
  "'memory', 'file:DIRECTORY', a connect string like 'zk1:2181,zk2:2181/app', { connect, tls, auth }, { medium, servers }, { join: { … } } or an Ensemble";

/** @throws TypeError that says what would be right. No message repeats a password. */
export function parseWhere(where: Where): ParsedWhere {
  if (typeof where === 'string') return parseText(where.trim());
  if (isUrl(where)) return parseText(where.href);
  if (where === undefined) throw wrong("undefined. If it comes from a variable, set that: 'file:./dev-only' serves for development");
  if (typeof where !== 'object' || where === null) throw wrong(typeof where === 'function' ? 'a function' : String(where));
  if (Array.isArray(where)) throw wrong('an array');
  if ('then' in where) throw wrong('a promise: await it first');
  if ('connect' in where && typeof where.connect === 'function') return { kind: 'source', source: where as SessionSource };
  if ('join' in where) {
    checkNames('{ join }', where, ['join']);
    if (typeof where.join !== 'object' || where.join === null)
      throw new TypeError('join must be the options of joinEnsemble, like { name, dataDir, listen, members, secret }');
    return { kind: 'join', options: where.join };
  }
  if ('medium' in where) {
    checkNames('{ medium }', where, ['medium', 'servers', 'auth', 'sasl']);
    checkAuth(where.auth);
    return { kind: 'medium', servers: where };
  }
  if ('connect' in where) return { kind: 'servers', servers: checkServers(where as SecuredServers) };
  throw wrong(`{ ${Object.keys(where).join(', ')} }`);
}

/** Returns true also if the global `URL` is not Node's, as under jsdom. */
function isUrl(where: Where): where is URL {
  return Object.prototype.toString.call(where) === '[object URL]';
}

/** Returns true for the places whose server runs in a worker thread of the service. */
export function isLocal({ kind }: ParsedWhere): boolean {
  return kind === 'file' || kind === 'join';
}

function parseText(text: string): ParsedWhere {
  if (text === '') throw wrong('an empty string');
  if (/^(?:undefined|null)$/.test(text)) throw wrong(`the string '${text}'`);
  if (/^["']/.test(text)) throw wrong('a string that begins with a quotation mark');
  if (/^memory$/i.test(text)) return { kind: 'memory', address: 'memory:1' };
  if (/^memory:\d/.test(text)) return { kind: 'memory', address: text };
  if (/^memory[:/]|^file$/i.test(text)) throw wrong(`'${text}'`);
  if (/^file:/i.test(text)) return { kind: 'file', directory: directoryOf(text) };
  if (looksLikePath(text)) throw new TypeError(`'${text}' looks like a directory: write 'file:${text}'`);
  if (text.startsWith('{')) throw wrong('JSON in a string: parse it first');
  return { kind: 'servers', servers: checkServers({ connect: text }) };
}

function checkServers(servers: SecuredServers): SecuredServers {
  checkNames('{ connect }', servers, ['connect', 'tls', 'auth', 'sasl', 'preferLeader']);
  const { connect, auth, preferLeader } = servers;
  if (typeof connect !== 'string') throw new TypeError("connect must be a connect string like 'zk1:2181,zk2:2181/app'");
  const hosts = connect.trim();
  const scheme = /^([a-z][a-z\d+.-]*):\/\//i.exec(hosts)?.[1];
  if (scheme !== undefined && scheme !== 'dns-srv') throw wrong(`a URL that begins with ${scheme}://`);
  if (/^[^/]*@/.test(hosts)) throw new TypeError("a connect string has no user: write { connect: 'zk1:2181', auth: 'user:password' }");
  checkAuth(auth);
  if (preferLeader !== undefined) checkBoolean('preferLeader', preferLeader);
  return { ...servers, connect: hosts };
}

function checkAuth(auth: unknown): void {
  if (auth !== undefined && !(typeof auth === 'string' && auth.includes(':'))) throw new TypeError("auth must be 'user:password'");
}

function wrong(given: string): TypeError {
  return new TypeError(`where must be ${FORMS}, not ${given}`);
}
