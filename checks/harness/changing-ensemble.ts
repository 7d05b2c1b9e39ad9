/** Durable servers on the loopback whose ensemble can be reconfigured. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type RunningServer, type ServerAddress, type ServerConfig, startServer } from '@quorate/node';
import { ErrorCode } from '@quorate/protocol';
import { onTestFinished } from 'vitest';
import { ensembleConfigOf } from '../../packages/system/src/server/config/ensemble-config.ts';
import { freePorts } from './free-ports.ts';
import { until } from './peer-world.ts';

export async function addressOf(sid: number): Promise<ServerAddress> {
  const [quorumPort, electionPort, port] = (await freePorts(3)) as [number, number, number];
  return { sid, host: '127.0.0.1', quorumPort, electionPort, client: { host: '127.0.0.1', port } };
}

export async function clientOf(server: RunningServer) {
  const client = await connect(server.clientAddress as string, { sessionTimeoutMs: 30_000 });
  onTestFinished(() => client.close({ signal: AbortSignal.abort() }).catch(() => {}));
  return client;
}

export class ChangingEnsemble {
  /** The warnings of all servers, each with its fields. */
  readonly warnings: string[] = [];
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-reconfig-'));
  readonly #servers = new Set<RunningServer>();
  readonly #shared: ServerConfig;

  constructor(shared: ServerConfig = {}) {
    this.#shared = shared;
    onTestFinished(async () => {
      await this.stopAll();
      rmSync(this.#folder, { recursive: true });
    });
  }

  dataDir(name: number | string): string {
    return join(this.#folder, String(name));
  }

  async start(own: ServerAddress, others: readonly ServerAddress[] = [], config: ServerConfig = {}): Promise<RunningServer> {
    const server = await startServer({
      ...{ sid: own.sid, servers: [...others, own], client: own.client, dataDir: this.dataDir(own.sid) },
      ...{ reconfigEnabled: true, autocreate: true, tickTimeMs: 100, initLimit: 200, syncLimit: 100, maxSessionTimeoutMs: 30_000 },
      logger: { info() {}, warn: (fields, message) => this.warnings.push(`${message} ${JSON.stringify(fields)}`), error() {} },
      ...this.#shared,
      ...config,
    });
    this.#servers.add(server);
    void server.ended.then(() => this.#servers.delete(server));
    return server;
  }

  /**
   * Changes the members, and waits until every running server has applied the change, and so has
   * stored it. A server's `config` may show the change before its own disk has it.
   */
  async change(servers: readonly ServerAddress[]): Promise<void> {
    let version = 0;
    await until(() => {
      const leader = [...this.#servers].find(({ readyServers }) => readyServers.length === this.#servers.size);
      version = leader?.config.version ?? 0;
      return leader?.reconfigure({ ...ensembleConfigOf({ servers }), version }) === ErrorCode.OK;
    });
    const hasApplied = ({ config, lastZxid, status }: RunningServer) =>
      config.version > version && lastZxid >= config.version && status.serving;
    await until(() => [...this.#servers].every(hasApplied));
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.#servers].map((server) => server.close()));
  }
}
