/** Durable Apache and Quorate server processes that join and leave one ensemble. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { Client } from '@quorate/client';
import { connect } from '@quorate/node';
import { isZooKeeperError } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { apacheCommand, LOGGING_CLASS_PATH, JVM as QUICK_JVM } from '../../harness/apache.ts';
import { freePorts } from '../../harness/free-ports.ts';
import { ServerProcess, serverLine, writeZooCfg } from '../../harness/server-process.ts';
import { SUPER_DIGEST, SUPER_PROOF } from '../../harness/settings.ts';
import { until, WAIT_MS } from '../../harness/until.ts';

export type Maker = 'Apache' | 'Quorate';

export interface Setup {
  /** The path of the bundled `quorate` command. */
  readonly program: string;
  readonly folder: string;
  readonly tickTimeMs: number;
  /** Further lines for every zoo.cfg. */
  readonly lines?: readonly string[];
  /** The path of a `jaas.conf` for every server, and the options with which Java finds its KDC. */
  readonly logins?: { readonly jaas: string; readonly java: readonly string[] };
}

export const JVM = ['-Xmx200m', ...QUICK_JVM];
/** The number of txns that an Apache leader keeps for a DIFF. */
export const DIFF_TXNS_MAX = 3_000;
const APACHE_PROPERTIES = [
  '-Dlog4j2.level=INFO',
  '-Dzookeeper.snapshotSizeFactor=-1',
  `-Dzookeeper.commitLogCount=${DIFF_TXNS_MAX}`,
  '-Dzookeeper.fastleader.maxNotificationInterval=400',
];
const SESSION_TICKS = 20;

export class Member extends ServerProcess {
  readonly maker: Maker;
  /** The quorum, election and client port. */
  readonly ports: readonly number[];

  constructor(sid: Sid, maker: Maker, ports: readonly number[], home: string) {
    super({ sid, host: '127.0.0.1', port: ports[2] as number, home }, []);
    this.maker = maker;
    this.ports = ports;
  }

  line(role = 'participant'): string {
    const [quorumPort = 0, electionPort = 0] = this.ports;
    return `${serverLine({ sid: this.sid, host: this.host, quorumPort, electionPort })}:${role};${this.address}`;
  }

  /** Writes the server's files. Both makers get the same zoo.cfg. */
  install({ program, tickTimeMs, lines = [], logins }: Setup, servers: readonly string[]): void {
    const file = writeZooCfg(this, [
      ...[`tickTime=${tickTimeMs}`, 'initLimit=20', 'syncLimit=10', 'preAllocSize=1024', 'admin.enableServer=false'],
      ...['reconfigEnabled=true', 'standaloneEnabled=false', `DigestAuthenticationProvider.superDigest=${SUPER_DIGEST}`, ...servers],
      ...lines,
    ]);
    const forLogins = logins === undefined ? [] : [`-Djava.security.auth.login.config=${logins.jaas}`, ...logins.java];
    const java = apacheCommand(file, [...JVM, ...APACHE_PROPERTIES, ...forLogins], {
      classPath: LOGGING_CLASS_PATH,
    });
    this.command = this.maker === 'Apache' ? java : [process.execPath, program, 'serve', file, ...(logins ? ['--jaas', logins.jaas] : [])];
  }
}

export class Ensemble {
  readonly setup: Setup;
  readonly #all: Member[] = [];
  readonly #clients: Client[] = [];

  private constructor(setup: Setup) {
    this.setup = setup;
  }

  /** Runs a task with three servers. If it fails, prints the end of each server's log. */
  static async run<T>(setup: Setup, maker: Maker, task: (ensemble: Ensemble) => Promise<T>): Promise<T> {
    const ensemble = new Ensemble(setup);
    try {
      const founders = await ensemble.#create(maker, 3);
      const lines = founders.map((member) => member.line());
      for (const member of founders) member.install(setup, lines);
      await Promise.all(founders.map((member) => member.start()));
      return await task(ensemble);
    } catch (error) {
      for (const { sid, logTail } of ensemble.running) console.error(`--- server ${sid}\n${logTail}`);
      throw error;
    } finally {
      await Promise.allSettled(ensemble.#clients.map((client) => client.close()));
      await Promise.all(ensemble.running.map((member) => member.kill()));
    }
  }

  /** The servers that run, oldest first. */
  get running(): Member[] {
    return this.#all.filter(({ isStarted }) => isStarted);
  }

  member(sid: Sid): Member {
    return this.#all[sid - 1] as Member;
  }

  /** Starts a server that follows, but is not in the configuration yet. */
  async spare(maker: Maker): Promise<Member> {
    const [member] = (await this.#create(maker, 1)) as [Member];
    // An Apache observer drops its clients and reconnects when it is promoted.
    const own = member.line(maker === 'Apache' ? 'participant' : 'observer');
    const { voters } = await this.#asSuperuser((client) => client.config());
    member.install(this.setup, [...voters.map((sid) => this.member(sid).line()), own]);
    await member.start();
    return member;
  }

  /** Waits until exactly one server leads, and returns it. */
  async leader(): Promise<Member> {
    let leaders: Member[] = [];
    await until('one server leads', async () => {
      const modes = await Promise.all(this.running.map((member) => member.mode()));
      leaders = this.running.filter((_, i) => modes[i] === 'leader');
      return leaders.length === 1;
    });
    return leaders[0] as Member;
  }

  /** Connects a client that is closed with the ensemble. */
  async connect(members: readonly Member[], options: Parameters<typeof connect>[1] = {}): Promise<Client> {
    const hosts = members.map(({ address }) => address).join(',');
    const sessionTimeoutMs = SESSION_TICKS * this.setup.tickTimeMs;
    const client = await connect(hosts, { sessionTimeoutMs, signal: AbortSignal.timeout(WAIT_MS), ...options });
    this.#clients.push(client);
    return client;
  }

  /** Changes the configuration. Once the new one has committed a write, kills the leavers. */
  async change(joining: readonly string[], leaving: readonly Member[] = []): Promise<void> {
    await this.reconfig(joining, leaving);
    await Promise.all(leaving.map((member) => member.kill()));
  }

  /** Changes the configuration, and waits until the new one has committed a write. */
  async reconfig(joining: readonly string[], leaving: readonly Member[] = []): Promise<void> {
    const change = { joining: [...joining], leaving: leaving.map(({ sid }) => sid) };
    await this.#asSuperuser(async (client) => {
      await until('the change is committed', () => succeeds(client.reconfig(change)));
      await until('a write is committed', () => succeeds(client.setData('/', '')));
    });
  }

  async #asSuperuser<T>(task: (client: Client) => Promise<T>): Promise<T> {
    const client = await this.connect(this.running);
    await client.addAuth('digest', SUPER_PROOF);
    const result = await task(client);
    await client.close();
    return result;
  }

  async #create(maker: Maker, count: number): Promise<Member[]> {
    const ports = [...(await freePorts(3 * count))];
    while (ports.length > 0) {
      const home = mkdtempSync(join(this.setup.folder, 'server-'));
      this.#all.push(new Member(this.#all.length + 1, maker, ports.splice(0, 3), home));
    }
    return this.#all.slice(-count);
  }
}

/** Returns false if a call fails in a way that is normal during a change. Rethrows other errors. */
export async function succeeds(call: Promise<unknown>): Promise<boolean> {
  try {
    await call;
    return true;
  } catch (error) {
    if (
      isZooKeeperError(error) &&
      ['CONNECTION_LOSS', 'SESSION_MOVED', 'NEW_CONFIG_NO_QUORUM', 'RECONFIG_IN_PROGRESS'].includes(error.code)
    )
      return false;
    throw error;
  }
}
