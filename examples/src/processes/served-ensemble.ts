/**
 * Runs an ensemble as in production: one `quorate serve` process per server, each with its own
 * files. The servers listen on 127.0.0.1.
 */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { formatStore } from 'quorate/node';
import { Child } from './child.ts';
import { freePorts } from './free-ports.ts';

/** The source of the `quorate` command. Outside this repository, use `npx quorate`. */
const QUORATE = new URL('../../../packages/cli/src/bin.ts', import.meta.url);

/** A short tick keeps the example short. Use 2,000 on a real network. */
const TICK_TIME_MS = 200;

export class ServedEnsemble implements AsyncDisposable {
  readonly connectString: string;
  readonly #folder: string;
  readonly #servers: readonly { readonly child: Child; readonly port: number }[];

  private constructor(folder: string, ports: readonly number[]) {
    this.#folder = folder;
    this.#servers = ports.map((port, index) => {
      const args = ['serve', join(folder, String(index + 1), 'zoo.cfg')];
      return { child: new Child(`server ${index + 1}`, { program: QUORATE, args, ready: /serving as (\w+)/ }), port };
    });
    this.connectString = ports.map((port) => `127.0.0.1:${port}`).join(',');
  }

  /** Resolves when all servers serve. */
  static async start(count: number): Promise<ServedEnsemble> {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-example-'));
    const ports = await freePorts(3 * count);
    const peers = Array.from({ length: count }, (_, i) => `server.${i + 1}=127.0.0.1:${ports[count + 2 * i]}:${ports[count + 2 * i + 1]}`);
    for (let i = 0; i < count; i++) {
      const dataDir = join(folder, String(i + 1));
      await mkdir(dataDir);
      await formatStore(dataDir, 'example');
      await writeFile(join(dataDir, 'myid'), String(i + 1));
      const lines = [`dataDir=${dataDir}`, `tickTime=${TICK_TIME_MS}`, 'clientPortAddress=127.0.0.1', `clientPort=${ports[i]}`, ...peers];
      await writeFile(join(dataDir, 'zoo.cfg'), lines.join('\n'));
    }
    const ensemble = new ServedEnsemble(folder, ports.slice(0, count));
    try {
      await Promise.all(ensemble.#servers.map(({ child }) => child.start()));
      return ensemble;
    } catch (error) {
      await ensemble[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Returns a server that reports this role. */
  async find(role: 'leader' | 'follower'): Promise<Child> {
    for (const { child, port } of this.#servers) if ((await askServer(port)).includes(`Mode: ${role}`)) return child;
    throw new Error(`no server is a ${role}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { child } of this.#servers) await child[Symbol.asyncDispose]();
    await rm(this.#folder, { recursive: true });
  }
}

/** Returns a server's answer to the four-letter word `srvr`. */
async function askServer(port: number): Promise<string> {
  const socket = connect(port, '127.0.0.1');
  socket.end('srvr');
  return text(socket);
}
