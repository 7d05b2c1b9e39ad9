/**
 * Several clients compare-and-set one znode. Each version may have only one winner, and no read may
 * go back in time.
 */
import type { Client } from '@quorate/client';
import { connect } from '@quorate/node';
import { isZooKeeperError } from '@quorate/protocol';
import { SESSION_TIMEOUT_MS } from '../crash/load.ts';

const PATH = '/contest';
/** One in this many reads follows a sync. */
const SYNC_EVERY = 3;

export class Contest {
  readonly #clients: readonly Client[];
  /** The client whose write was acknowledged, by version. */
  readonly #winners = new Map<number, number>();
  /** The highest acknowledged version. */
  #acknowledged = 0;
  #isRunning = true;
  #runs: Promise<unknown> | undefined;
  readonly faults: string[] = [];

  private constructor(clients: readonly Client[]) {
    this.#clients = clients;
  }

  static async connect(hosts: string, clients: number): Promise<Contest> {
    const contest = new Contest(
      await Promise.all(Array.from({ length: clients }, () => connect(hosts, { sessionTimeoutMs: SESSION_TIMEOUT_MS }))),
    );
    await contest.#clients[0]?.create(PATH);
    contest.#runs = Promise.all(contest.#clients.map((client, number) => contest.#contend(client, number)));
    return contest;
  }

  /** The number of acknowledged writes. */
  get wins(): number {
    return this.#winners.size;
  }

  /** Stops the contestants, and resolves when no call is in flight. */
  async stop(): Promise<void> {
    this.#isRunning = false;
    await this.#runs;
  }

  /** Ends the sessions, also if the servers no longer answer. */
  async close(): Promise<void> {
    this.#isRunning = false;
    await Promise.all(this.#clients.map((client) => client.close()));
  }

  async #contend(client: Client, number: number): Promise<void> {
    let seen = 0;
    for (let read = 0; this.#isRunning; read++) {
      try {
        const synchronized = read % SYNC_EVERY === 0;
        const acknowledged = this.#acknowledged;
        if (synchronized) await client.sync('/');
        const { version } = (await client.getData(PATH)).stat;
        if (synchronized && version < acknowledged)
          this.faults.push(`version ${acknowledged} was acknowledged, but a later sync and read returned version ${version}`);
        if (version < seen) this.faults.push(`one client has read version ${seen}, and later version ${version}`);
        seen = version;
        const made = await client.setData(PATH, String(number), { version });
        this.#recordWin(made.version, number);
        seen = made.version;
      } catch (error) {
        if (!isZooKeeperError(error, 'CONNECTION_LOSS') && !isZooKeeperError(error, 'BAD_VERSION')) {
          this.faults.push(`a contestant got an unexpected error: ${(error as Error).message}`);
          return;
        }
      }
    }
  }

  #recordWin(version: number, number: number): void {
    const other = this.#winners.get(version);
    if (other !== undefined) this.faults.push(`the writes of clients ${other} and ${number} were both acknowledged as version ${version}`);
    this.#winners.set(version, number);
    this.#acknowledged = Math.max(this.#acknowledged, version);
  }
}
