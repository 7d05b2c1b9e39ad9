/**
 * Znodes with values from 0 B to 900 kB. Each value follows from its znode and version, so any read
 * can be verified. That reveals a server that reuses a buffer too early.
 */
import type { Client } from '@quorate/client';
import { connect } from '@quorate/node';
import { randomBelow, SeededRandom } from '@quorate/ports/internal';
import { isZooKeeperError } from '@quorate/protocol';
import type { ServerProcess } from '../../harness/server-process.ts';
import { SESSION_TIMEOUT_MS } from './load.ts';
import { again } from './read-back.ts';

/** Each magnitude, and the sizes around which a server treats bytes differently. */
const LENGTHS = [0, 900_000, 1, 100_000, 13, 65_600, 100, 16_400, 1_000, 300_000, 8_200, 10_000];
/** The number of consecutive versions of about one length. A server may overwrite such values. */
const VERSIONS_PER_LENGTH = 6;
const WRITES_AT_ONCE = 3;

export class Ledger {
  /** The number of acknowledged writes. */
  writes = 0;
  /** One session on each server. */
  readonly #clients: readonly Client[];
  /** The last version of each entry that a client has seen. */
  readonly #versions = LENGTHS.map(() => 0);
  readonly #faults: string[] = [];
  #isRunning = true;
  #runs: Promise<unknown> | undefined;

  private constructor(clients: readonly Client[]) {
    this.#clients = clients;
  }

  /** Creates the entries, and writes them through all servers until `stop`. */
  static async start(servers: readonly ServerProcess[]): Promise<Ledger> {
    const clients = await Promise.all(servers.map(({ address }) => connect(address, { sessionTimeoutMs: SESSION_TIMEOUT_MS })));
    for (const entry of LENGTHS.keys()) await clients[0]?.create(pathOf(entry), contentOf(entry, 0));
    const ledger = new Ledger(clients);
    ledger.#runs = Promise.all(
      clients.map((_, server) => ledger.#run(server).catch((error: Error) => ledger.#note(server, error.message))),
    );
    return ledger;
  }

  /** Reads each entry from each server. Returns all faults so far. */
  async faults(): Promise<readonly string[]> {
    const readAll = async (client: Client, server: number): Promise<void> => {
      const expected = [...this.#versions];
      await again(() => client.sync('/'));
      for (const [entry, least] of expected.entries()) {
        const version = await again(() => this.#read(server, entry));
        if (version < least) this.#note(server, `${pathOf(entry)} has version ${version}, but had ${least}`);
      }
    };
    await Promise.all(
      this.#clients.map((client, server) => readAll(client, server).catch((error: Error) => this.#note(server, error.message))),
    );
    return this.#faults;
  }

  /** Ends the writes. Resolves when none is in flight. */
  async stop(): Promise<void> {
    this.#isRunning = false;
    await this.#runs;
  }

  /** Ends the sessions, also if the servers no longer answer. */
  async close(): Promise<void> {
    this.#isRunning = false;
    await Promise.all(this.#clients.map((client) => client.close()));
  }

  /** Writes this server's share of the entries by turns. */
  async #run(server: number): Promise<void> {
    for (
      let entry = server;
      this.#isRunning;
      entry = entry + this.#clients.length < LENGTHS.length ? entry + this.#clients.length : server
    ) {
      const results = await Promise.allSettled(this.#writeSome(server, entry));
      const errors = results.filter((result) => result.status === 'rejected').map(({ reason }) => reason as Error);
      const unexpected = errors.find((error) => !isZooKeeperError(error, 'CONNECTION_LOSS') && !isZooKeeperError(error, 'BAD_VERSION'));
      if (unexpected !== undefined) throw unexpected;
      // A write whose reply was lost may have raised the version.
      if (errors.length > 0) await again(() => this.#read(server, entry));
    }
  }

  /** Sends a read between writes, so that its reply still waits when the next value is applied. */
  #writeSome(server: number, entry: number): Promise<unknown>[] {
    const first = this.#versions[entry] as number;
    const write = async (version: number): Promise<void> => {
      await this.#clientOf(server).setData(pathOf(entry), contentOf(entry, version + 1), { version });
      this.writes++;
      this.#see(entry, version + 1);
    };
    return [write(first), this.#read(server, entry), ...Array.from({ length: WRITES_AT_ONCE - 1 }, (_, index) => write(first + 1 + index))];
  }

  /** Verifies the value of an entry, and returns its version. */
  async #read(server: number, entry: number): Promise<number> {
    const { data, stat } = await this.#clientOf(server).getData(pathOf(entry));
    if (Buffer.compare(data, contentOf(entry, stat.version)) !== 0)
      this.#note(server, `the ${data.length} bytes of ${pathOf(entry)} are not those of version ${stat.version}`);
    this.#see(entry, stat.version);
    return stat.version;
  }

  #see(entry: number, version: number): void {
    this.#versions[entry] = Math.max(this.#versions[entry] as number, version);
  }

  #clientOf(server: number): Client {
    return this.#clients[server] as Client;
  }

  #note(server: number, fault: string): void {
    this.#faults.push(`server ${server + 1}: ${fault}`);
  }
}

function pathOf(entry: number): string {
  return `/ledger-${entry}`;
}

/** Returns the value of a version. Every third one is up to 2 % shorter than its neighbours. */
function contentOf(entry: number, version: number): Uint8Array {
  const random = new SeededRandom(version * LENGTHS.length + entry);
  const usual = LENGTHS[(entry + Math.floor(version / VERSIONS_PER_LENGTH)) % LENGTHS.length] as number;
  const length = version % 3 === 0 ? usual - randomBelow(random, 1 + Math.floor(usual / 50)) : usual;
  const words = new Uint32Array(Math.ceil(length / 4));
  for (let index = 0; index < words.length; index++) words[index] = random.uint32();
  return new Uint8Array(words.buffer, 0, length);
}
