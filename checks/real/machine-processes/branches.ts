/** The processes of the bank, with their ports and directories. */
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../../harness/free-ports.ts';
import { Remote } from '../../harness/remote.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import { until } from '../../harness/until.ts';
import type { PlaceName } from './places.ts';
import type { Teller } from './teller.ts';

export interface Setting {
  /** The bundle of teller.ts. */
  readonly program: string;
  readonly folder: string;
  readonly place: PlaceName;
  /** The separate servers, if the place has some. */
  readonly servers?: readonly ServerProcess[] | undefined;
}

export class Branches implements AsyncDisposable {
  /** The processes that have opened their replica, by sid. */
  readonly running = new Map<number, Remote<Teller>>();
  readonly #setting: Setting;
  readonly #folder: string;
  readonly #peers: Record<number, string> = {};
  #lastSid = 0;

  constructor(setting: Setting) {
    this.#setting = setting;
    this.#folder = mkdtempSync(join(setting.folder, 'bank-'));
  }

  get sids(): number[] {
    return Object.keys(this.#peers).map(Number);
  }

  at(sid: number): Remote<Teller> {
    return this.running.get(sid) as Remote<Teller>;
  }

  async found(): Promise<void> {
    for (const port of await freePorts(3)) this.#peers[++this.#lastSid] = `127.0.0.1:${port}`;
    await Promise.all(this.sids.map((sid) => this.start(sid)));
  }

  /** Starts a process, and waits until its replica is ready. */
  async start(sid: number, version = 1): Promise<void> {
    const { program, place, servers } = this.#setting;
    const hosts = servers?.map(({ port }) => `127.0.0.1:${port}`).join();
    const teller = new Remote<Teller>(program);
    try {
      await teller.call('open', { place, sid, dataDir: this.#dataDir(sid), peers: this.#peers, hosts }, version);
      this.running.set(sid, teller);
      await teller.call('ready');
    } catch (error) {
      this.running.delete(sid);
      await teller.kill();
      throw error;
    }
  }

  async kill(sid: number, { closesFirst = false } = {}): Promise<void> {
    const teller = this.at(sid);
    this.running.delete(sid);
    if (closesFirst) await teller.call('close');
    await teller.kill();
  }

  wipe(sid: number): void {
    rmSync(this.#dataDir(sid), { recursive: true, force: true });
  }

  /** Kills a process for good, and starts another with a new sid, address and directory. */
  async replace(gone: number): Promise<void> {
    await this.kill(gone);
    const sid = ++this.#lastSid;
    this.#peers[sid] = `127.0.0.1:${await freePorts(1)}`;
    delete this.#peers[gone];
    await this.start(sid);
    await this.at(sid).call('replace', gone);
  }

  async leader(): Promise<number> {
    let leader: number | undefined;
    await until('a process leads', async () => {
      for (const [sid, teller] of this.running) if (await teller.call('leads')) leader = sid;
      return leader !== undefined;
    });
    return leader as number;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.running.keys()].map((sid) => this.kill(sid)));
  }

  #dataDir(sid: number): string {
    return join(this.#folder, String(sid));
  }
}
