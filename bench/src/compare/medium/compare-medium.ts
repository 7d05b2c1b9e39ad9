/** Measures three durable servers and a client on a medium, beside the same on TCP. */
import { choosePlaces } from '../../../../checks/harness/server-process.ts';
import { NatsServer } from '../../../../examples/src/messaging/nats-server.ts';
import type { Rate } from '../../embedded/ensemble.js';
import { isInstalled } from '../../peers.js';
import { built, temporaryFolder } from '../builds.js';
import { Child } from '../child.js';
import { Contest, type ContestOptions, type Entrant } from '../contest.js';
import type { Calls, CallsOrder, Opening } from './network.js';

const ROWS: readonly Calls[] = [
  { call: 'setData', outstanding: 100 },
  { call: 'setData', outstanding: 1 },
  { call: 'getData', outstanding: 1 },
];

/** Prints the table, and returns its rows. */
export async function compareMedium(options: ContestOptions): Promise<Contest['rows']> {
  if (!isInstalled('nats-server', 'nats-server')) return [];
  await using broker = await NatsServer.start();
  await using tcp = new Network('TCP');
  await using nats = new Network('NATS', broker.address);
  const contestants = [tcp, nats];
  for (const network of contestants) await network.start();
  const contest = new Contest({ ...options, contestants });
  contest.printHead('three durable servers, and a client of the leader');
  for (const row of ROWS) {
    const title = `${row.call}, ${row.outstanding} outstanding`;
    const run = (network: Network, timeMs: number): Promise<Rate> => network.measure({ ...row, timeMs });
    await contest.warm(title, contestants, run);
    contest.printRate(title, await contest.rounds(contestants, (network) => run(network, options.timeMs)));
  }
  return contest.rows;
}

/** The processes on one network. */
class Network implements Entrant, AsyncDisposable {
  readonly name: string;
  readonly isOurs: boolean;
  readonly #broker: string | undefined;
  readonly #servers: readonly Child[];
  readonly #client: Child;

  constructor(name: string, broker?: string) {
    this.name = name;
    this.isOurs = broker !== undefined;
    this.#broker = broker;
    this.#servers = [1, 2, 3].map((sid) => new Child(`server ${sid} on ${name}`, [built('medium/server.js')]));
    this.#client = new Child(`the client on ${name}`, [built('medium/client.js')]);
  }

  async start(): Promise<void> {
    const places = await choosePlaces(this.#servers.length, temporaryFolder());
    const openings = places.map((place): Opening => ({ places, place, broker: this.#broker }));
    const modes = await Promise.all(this.#servers.map((server, at) => server.ask<string>(openings[at] as Opening)));
    const atLeader = openings[modes.indexOf('leader')];
    if (atLeader === undefined) throw new Error(`no server on ${this.name} leads: their modes are ${modes.join(', ')}`);
    await this.#client.ask(atLeader);
  }

  measure(order: CallsOrder): Promise<Rate> {
    return this.#client.ask(order);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#client, ...this.#servers].map((child) => child.stop()));
  }
}
