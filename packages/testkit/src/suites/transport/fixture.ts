/** The world of the transport tests, and the steps that many of them share. */
import type { Sid } from '@quorate/zab';
import type { TestedServer } from '../../monitors/channel-end.js';
import { type Clause, type ContractClause, defineContract } from '../suite.js';
import type { SuiteWorld, Trial } from '../trial.js';
import { type ChannelEnds, Driver, type TransportSource } from './driver.js';
import type { OpeningType } from './message-generator.js';

/** A network for servers 1, 2 and 3. A server runs only if a test starts it. */
export interface TransportSuiteWorld extends SuiteWorld, TransportSource {
  /**
   * Breaks the medium, for example by killing the broker. Anything that is sent may be lost until
   * `mendMedium`. If absent, the tests of a broken medium are reported as not run.
   *
   * @param how one of `breaks`. Only `checkTransport` passes it.
   */
  breakMedium?(how?: string): void | Promise<void | object>;
  /** The ways in which the medium can break. One may follow another without a repair. */
  readonly breaks?: readonly string[];
  /** Repairs the medium. Required with `breakMedium`. */
  mendMedium?(): void | Promise<void | object>;
  /**
   * The bytes that may be in flight without the transport's knowledge, such as in the kernel's
   * socket buffers. If absent, 0 in virtual time and 16 MiB in real time.
   */
  readonly bufferedBytesMax?: number;
  /**
   * True if a channel notices a loss only at its next message, such as a heartbeat of the servers.
   * If absent, it is true only for `framed` and `zookeeperWire`.
   */
  readonly reliesOnHeartbeats?: boolean;
  /**
   * The length of the idle period. If absent, ten minutes of virtual or 300 ms of real time. Set it
   * above your idle timeouts.
   */
  readonly idleMs?: number;
}

/** Starts servers 1 and 2, and opens a channel from 1 to 2. */
export async function connectTwo(driver: Driver, type?: OpeningType): Promise<ChannelEnds> {
  const one = await driver.start(1);
  await driver.start(2);
  return driver.accept(driver.open(one, 2, type));
}

/** Starts three servers, and returns the six routes between them. */
export async function startThree(driver: Driver): Promise<[from: TestedServer, to: Sid][]> {
  const servers = [await driver.start(1), await driver.start(2), await driver.start(3)];
  return servers.flatMap((from) => servers.filter((to) => to !== from).map((to): [TestedServer, Sid] => [from, to.sid]));
}

/** Sends messages in both directions, and waits for them. */
export function exchange(driver: Driver, { learner, leader }: ChannelEnds, count: number): Promise<void> {
  for (let i = 0; i < count; i++) for (const end of [learner, leader]) driver.send(end);
  return driver.untilDelivered(learner, leader);
}

export interface Fixture {
  readonly driver: Driver;
  readonly world: TransportSuiteWorld;
  /** The argument of `breakMedium`. */
  readonly how: string | undefined;
}

export type TrafficClause = Clause<Fixture, TransportSuiteWorld>;

export const ROLES = [
  ['learner', 'leader'],
  ['leader', 'learner'],
] as const;

/** Runs `meanwhile` while the medium is broken. The present channels may close from now on. */
export async function duringBreak({ driver, world, how }: Fixture, trial: Trial, meanwhile: () => void): Promise<void> {
  trial.check(world.mendMedium !== undefined, 'a world with breakMedium needs mendMedium');
  for (const end of driver.ends) end.mayClose = true;
  await trial.untilSettled(world.breakMedium?.(how), "the world's breakMedium()");
  try {
    meanwhile();
    await trial.settle();
  } finally {
    await trial.untilSettled(world.mendMedium?.(), "the world's mendMedium()");
  }
  await driver.untilAllReady();
}

export function lacksMedium({ breakMedium }: TransportSuiteWorld): string | undefined {
  return breakMedium === undefined ? 'the world has no breakMedium. Over TCP, tcpProxy of quorate/node supplies one' : undefined;
}

export function trafficContract(
  clauses: readonly TrafficClause[],
  { namesBreak = false } = {},
): readonly ContractClause<TransportSuiteWorld>[] {
  return defineContract(
    (world: TransportSuiteWorld, trial) => ({ world, driver: new Driver(world, trial), how: namesBreak ? world.breaks?.[0] : undefined }),
    clauses,
  );
}
