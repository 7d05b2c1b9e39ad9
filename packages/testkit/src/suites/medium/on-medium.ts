/** The tests of the parts above a medium: the suites for peers and for clients, and an ensemble. */
import { realClock as clock, realRandom as random } from '@quorate/ports';
import { isZooKeeperError } from '@quorate/protocol';
import { addressNameOf, channelsOn, peersOver, type Sid } from '@quorate/zab/internal';
import { Client, Ensemble, mediumConnector } from 'quorate';
import { ContractError } from '../../monitors/contract-error.js';
import { connectionContract } from '../connection/connection-suite.js';
import { randomBytes } from '../random-bytes.js';
import type { ContractClause } from '../suite.js';
import { transportContract } from '../transport/transport-suite.js';
import { Trial, type TrialOptions } from '../trial.js';
import type { TestedMedium } from './medium-probe.js';
import { WatchedNetwork } from './watched-network.js';

/** One test on a network of its own. */
type NetworkTest = (network: WatchedNetwork, options: TrialOptions) => Promise<void>;

/** The runs in which a test must fail. A rare loss, which is allowed, can fail one. */
const TRIES = 3;
/** The full packets of a write. On a medium that loses packets, a write fits into one. */
const WRITE_PACKETS = 4;
const WRITE_BYTES = { lossy: 100, max: 500_000 };

const ignore = (): void => {};

/** The expensive tests try the limits of Quorate's own parts, which no medium can see. */
const isQuick = ({ kind }: ContractClause<never>): boolean => kind !== 'expensive';

export async function runSuites(tested: TestedMedium): Promise<void> {
  for (const clause of transportContract.filter(isQuick))
    await run(tested, ({ medium }, options) => {
      const transport = (sid: Sid) => {
        const end = { sid, clock, random, onError: ignore };
        return peersOver(channelsOn(medium, 'peers', end), end);
      };
      return clause.check({ transport, reconfigures: true }, options);
    });
  for (const clause of connectionContract.filter(isQuick))
    await run(tested, async (network, options) => {
      const { medium } = network;
      const ensemble = await Ensemble.start({ servers: 1, medium });
      try {
        const address = `${addressNameOf(medium, 'clients')}.1`;
        await new Trial(clause.name, {}, options).until(() => network.isListeningAt(address), `a packet at ${address}`);
        await clause.check({ connector: mediumConnector({ medium, servers: [1] }), stop: () => ensemble.close() }, options);
      } finally {
        await ensemble.close();
      }
    });
}

export function runEnsemble(tested: TestedMedium): Promise<void> {
  const bytes = tested.counts.lost > 0 ? WRITE_BYTES.lossy : Math.min(WRITE_BYTES.max, WRITE_PACKETS * tested.packetBytesMax);
  return run(tested, (network, options) => {
    const trial = new Trial('an ensemble serves its clients through a failover', {}, options);
    const ending = new AbortController();
    trial.onCleanUp(() => ending.abort());
    return trial.run(() => trial.untilSettled(failOver(network, trial, randomBytes(trial.random, bytes), ending.signal), 'its end'));
  });
}

async function failOver({ medium }: WatchedNetwork, trial: Trial, data: Uint8Array, signal: AbortSignal): Promise<void> {
  let steps = 0;
  trial.progress = () => steps;
  /** Repeats the work after a lost connection. */
  async function step(name: string, servers: readonly Sid[], work: (client: Client) => Promise<unknown>): Promise<void> {
    trial.step(name);
    const client = await Client.connect({ connector: mediumConnector({ medium, servers }), sessionTimeoutMs: 60_000, signal });
    trial.onCleanUp(() => void client.close({ signal }).catch(ignore));
    const mayRetry = (error: unknown): true => {
      if (isZooKeeperError(error, 'CONNECTION_LOSS') && !signal.aborted) return true;
      throw error;
    };
    while (await work(client).then(() => false, mayRetry));
    await client.close({ signal }).catch(mayRetry);
    steps++;
  }
  const write = (path: string) => (client: Client) => client.ensurePath(path).then(() => client.setData(path, data));

  trial.step('three servers elect a leader');
  const ensemble = await Ensemble.start({ servers: 3, medium, signal });
  trial.onCleanUp(() => void ensemble.close());
  await step('a client writes', [1, 2, 3], write('/before'));
  const crashed = ensemble.crash(await ensemble.ready({ signal }));
  await step('a client writes after a crash of the leader', [1, 2, 3], write('/after'));
  ensemble.restart(crashed);
  await step('a client reads from the restarted server', [crashed], async (client) => {
    await client.sync('/');
    for (const path of ['/before', '/after']) trial.equal(new Uint8Array((await client.getData(path)).data), data, `the data of ${path}`);
  });
}

/** @throws ContractError of the first run, with what the adapter has thrown, if all runs fail. */
async function run(tested: TestedMedium, test: NetworkTest): Promise<void> {
  const { seed, timeoutMs } = tested;
  let first: ContractError | undefined;
  for (let tries = 1; ; tries++) {
    const network = new WatchedNetwork(tested);
    try {
      // A channel may take longer than its timeout to notice a silence.
      return await test(network, { seed, timeoutMs: 2 * timeoutMs });
    } catch (error) {
      if (!(error instanceof ContractError)) throw error;
      const { lost, sent } = tested.counts;
      const losses = lost > 0 ? `, but lost ${lost} of ${sent} packets, each of which would close a channel` : '';
      const { text = `send and listen passed their own tests${losses}`, cause = error } = network.thrown ?? {};
      first ??= new ContractError({ rule: error.rule, detail: `${text}, and then a test above them failed: ${error.detail}`, cause, seed });
      if (tries === TRIES) throw first;
    } finally {
      await network.close();
    }
  }
}
