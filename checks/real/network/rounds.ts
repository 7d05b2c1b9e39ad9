/** Rounds of network faults under load. After each, the servers must recover in time and agree. */
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/node';
import { SeededRandom } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import { ask } from '../../harness/ask.ts';
import { agreement } from '../../harness/quorate.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import { Load } from '../crash/load.ts';
import { Reader } from '../crash/read-back.ts';
import { ensure, hashOf, readBack } from '../crash/rounds.ts';
import { Contest } from './contest.ts';
import { Digests } from './digests.ts';
import { faultOf } from './faults.ts';
import type { Network } from './network.ts';

const WRITERS = 3;
const CONTESTANTS = 3;
const START_MS_MAX = 30_000;
/** The pause between two faults. */
const CALM_MS = 300;
const POLL_MS = 50;
const PATIENCE_MS = 60_000;

export interface RoundsOptions {
  readonly servers: readonly ServerProcess[];
  readonly network: Network;
  readonly rounds: number;
  readonly seed: number;
  /** The time within which connected servers must form one ensemble. */
  readonly settleMsMax: number;
  /** Called after each successful round. */
  readonly onRound?: ((round: FaultRound) => void) | undefined;
}

export interface FaultRound {
  readonly name: string;
  readonly lastsMs: number;
  /** The time until the unaffected servers formed an ensemble, if the fault requires that. */
  readonly withoutMs: number | undefined;
  /** The time from the end of the fault until all servers formed one ensemble. */
  readonly settledMs: number;
}

export interface RoundsResult {
  readonly rounds: number;
  readonly acknowledged: number;
  readonly unknown: number;
  readonly wins: number;
  readonly digestsAgreed: number;
  /** Both recovery times of every round. */
  readonly settledMs: readonly number[];
  readonly epochs: number;
  readonly faults: readonly string[];
  /** The final digest, on which all servers agree. */
  readonly hash: string | undefined;
}

/** Starts the servers and runs rounds until the first fault. Leaves the servers running. */
export async function runRounds(options: RoundsOptions): Promise<RoundsResult> {
  const { servers, network, rounds, seed, settleMsMax, onRound } = options;
  const random = new SeededRandom(seed);
  await Promise.all(servers.map((server) => server.start(START_MS_MAX)));
  const hosts = servers.map(({ address }) => address).join();
  const load = await Load.connect(hosts, WRITERS);
  const readers = await Promise.all(servers.map((server) => Reader.connect(server)));
  const contest = await Contest.connect(hosts, CONTESTANTS);
  const digests = new Digests(servers.map(({ address }) => address));
  const keeper = await connect(hosts);
  const settledMs: number[] = [];
  const faultsOf = (): readonly string[] => [...contest.faults, ...digests.faults];
  let faults: readonly string[] = [];
  let ensemble = await settled(servers, PATIENCE_MS);
  const first = ensemble;
  let done = 0;
  while (done < rounds && faults.length === 0 && ensemble !== undefined) {
    const folder = `/created/${done}`;
    await ensure(keeper, folder);
    load.turnTo(folder);
    if (done === 0) load.run();
    await sleep(CALM_MS);
    const injected = faultOf(random, { round: done, sids: servers.map(({ sid }) => sid), leader: ensemble.leader });
    await injected.inject(network);
    const rest = servers.filter(({ sid }) => injected.rest.includes(sid));
    const [without, haveStopped] = await Promise.all([
      rest.length === 0 ? undefined : timed(settled(rest, settleMsMax)),
      rest.length === 0 ||
        stopServing(
          servers.filter((server) => !rest.includes(server)),
          settleMsMax,
        ),
      sleep(injected.lastsMs),
    ]);
    await network.heal();
    const healed = await timed(settled(servers, settleMsMax));
    ensemble = healed.value;
    if (without !== undefined && without.value === undefined) faults = ['the unaffected servers formed no ensemble'];
    else if (!haveStopped) faults = ['an isolated server went on serving'];
    else if (ensemble === undefined) faults = ['the servers formed no ensemble after the fault ended'];
    else faults = [...(await readBack(load, readers, 2)), ...faultsOf()];
    faults = faults.map((fault) => `${injected.name}: ${fault}`);
    if (faults.length > 0) break;
    done++;
    settledMs.push(...(without === undefined ? [] : [without.tookMs]), healed.tookMs);
    onRound?.({ name: injected.name, lastsMs: injected.lastsMs, withoutMs: without?.tookMs, settledMs: healed.tookMs });
  }
  const { wins } = contest;
  let hash: string | undefined;
  if (faults.length === 0) {
    await Promise.all([load.stop(), contest.stop()]);
    faults = await readBack(load, readers, Infinity);
    hash = await agreement(servers, hashOf, PATIENCE_MS).catch((error: Error) => {
      faults = [...faults, error.message];
      return undefined;
    });
    // The last polls may still find a difference.
    await digests.close();
    faults = [...faults, ...faultsOf()];
  }
  await Promise.all([keeper, load, contest, digests, ...readers].map((open) => open.close()));
  const epochs = (ensemble?.epoch ?? 0) - (first?.epoch ?? 0);
  return { rounds: done, ...load.counts, wins, digestsAgreed: digests.agreed, settledMs, epochs, faults, hash };
}

async function timed<T>(task: Promise<T>): Promise<{ readonly value: T; readonly tookMs: number }> {
  const startedAt = performance.now();
  const value = await task;
  return { value, tookMs: performance.now() - startedAt };
}

/** Waits until none of these servers leads or follows. Returns false on timeout. */
async function stopServing(servers: readonly ServerProcess[], withinMs: number): Promise<boolean> {
  const giveUpAt = performance.now() + withinMs;
  while (performance.now() < giveUpAt) {
    if ((await srvrOf(servers)).every((answer) => modeOf(answer) === undefined)) return true;
    await sleep(POLL_MS);
  }
  return false;
}

interface Settled {
  readonly leader: Sid;
  readonly epoch: number;
}

/** Waits until one of these servers leads and the others follow. Returns undefined on timeout. */
async function settled(servers: readonly ServerProcess[], withinMs: number): Promise<Settled | undefined> {
  const giveUpAt = performance.now() + withinMs;
  while (performance.now() < giveUpAt) {
    const answers = await srvrOf(servers);
    const modes = answers.map(modeOf);
    const epochs = new Set(answers.map((answer) => /^Zxid: 0x(\w*)\w{8}$/m.exec(answer)?.[1]));
    const leader = servers[modes.indexOf('leader')]?.sid;
    const isOne = leader !== undefined && epochs.size === 1 && modes.filter((mode) => mode === 'follower').length === servers.length - 1;
    if (isOne) return { leader, epoch: Number.parseInt([...epochs][0] ?? '0', 16) };
    await sleep(POLL_MS);
  }
  return undefined;
}

function srvrOf(servers: readonly ServerProcess[]): Promise<string[]> {
  return Promise.all(servers.map(({ address }) => ask(address, 'srvr').catch(() => '')));
}

function modeOf(srvr: string): string | undefined {
  return /^Mode: (\w+)$/m.exec(srvr)?.[1];
}
