/** The world of the transport tests, and the steps that many of them share. */
import type { Sid } from '@quorate/zab';
import type { TestedServer } from '../../monitors/channel-end.js';
import type { Clause } from '../suite.js';
import type { SuiteWorld } from '../trial.js';
import type { ChannelEnds, Driver, TransportSource } from './driver.js';
import type { OpeningType } from './message-generator.js';

/** A network for servers 1, 2 and 3. A server runs only if a test starts it. */
export interface TransportSuiteWorld extends SuiteWorld, TransportSource {
  /**
   * Breaks the medium, for example by killing the broker. Anything that is sent may be lost until
   * `mendMedium`. If absent, the tests of a broken medium are reported as not run.
   *
   * @param how one of `breaks`. Only `checkTransport` passes it.
   */
  breakMedium?(how?: string): void | Promise<void>;
  /** The ways in which the medium can break. One may follow another without a repair. */
  readonly breaks?: readonly string[];
  /** Repairs the medium. Required with `breakMedium`. */
  mendMedium?(): void | Promise<void>;
  /**
   * The bytes that may be in flight without the transport's knowledge, such as in the kernel's
   * socket buffers. If absent, 0 in virtual time and 16 MiB in real time.
   */
  readonly bufferedBytesMax?: number;
  /** The length of the idle period. If absent, ten minutes of virtual or 300 ms of real time. */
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
}

export type TrafficClause = Clause<Fixture, TransportSuiteWorld>;

export const ROLES = [
  ['learner', 'leader'],
  ['leader', 'learner'],
] as const;
