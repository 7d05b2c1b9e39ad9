/** Plays steps on the transports of a world, and then demands that they have recovered. */
import { makeZxid, unreachable } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/zab';
import { nameFault } from '../../faults/schedule.js';
import type { End, TestedServer } from '../../monitors/channel-end.js';
import { randomBytes } from '../random-bytes.js';
import type { Trial } from '../trial.js';
import { Driver } from './driver.js';
import type { TransportSuiteWorld } from './fixture.js';
import { SIDS, type TransportStep } from './steps.js';

type Route = { readonly from: Sid; readonly to: Sid };
export type BreakStep = TransportStep & { type: 'break' };

const LARGE_BYTES = 1024 * 1024;
const LARGE_MESSAGE = 'a message of 1 MiB or more';
const RESTART = nameFault('restart');

/** Returns a step for each way in which the medium of a world can break. */
export function breaksOf({ breakMedium, breaks = [] }: TransportSuiteWorld): BreakStep[] {
  if (breakMedium === undefined) return [];
  return breaks.length === 0 ? [{ type: 'break' }] : breaks.map((how) => ({ type: 'break', how }));
}

export class StepPlayer {
  readonly #world: TransportSuiteWorld;
  readonly #trial: Trial;
  readonly #driver: Driver;
  readonly #servers = new Map<Sid, TestedServer>();
  /** The ends of the channels that have completed their handshake. */
  readonly #ends: End[] = [];
  readonly #unreached: Set<string>;
  #broken: BreakStep | undefined;

  constructor(world: TransportSuiteWorld, trial: Trial) {
    this.#world = world;
    this.#trial = trial;
    this.#driver = new Driver(world, trial);
    const breaks = world.breakMedium === undefined ? ['a broken medium (the world has no breakMedium)'] : breaksOf(world).map(nameBreak);
    this.#unreached = new Set([...breaks, RESTART, LARGE_MESSAGE]);
  }

  get unreached(): string[] {
    return [...this.#unreached, ...this.#driver.unreached];
  }

  async play(steps: readonly TransportStep[]): Promise<void> {
    const driver = this.#driver;
    for (const sid of SIDS) this.#servers.set(sid, await driver.start(sid));
    try {
      for (const step of steps) await this.#perform(step);
    } finally {
      await this.#mend();
    }
    for (const end of this.#ends) await this.#drain(end);
    const routes = new Map(steps.flatMap((step) => ('to' in step ? [[`${step.from} ${step.to}`, step]] : [])));
    for (const route of routes.values()) await this.#connect(route);
    const notifications = [...routes.values()].map(({ from, to }) => driver.notify(this.#server(from), to));
    await driver.untilNotified(...notifications);
    await driver.untilNotifiedAgain(...notifications);
    await this.#trial.settle();
  }

  async #perform(step: TransportStep): Promise<void> {
    switch (step.type) {
      case 'send':
        return this.#send(await this.#endOf(step), step);
      case 'close':
        return this.#driver.close(await this.#endOf(step));
      case 'notify':
        return void this.#driver.notify(this.#server(step.from), step.to);
      case 'restart':
        return this.#restart(this.#server(step.server));
      case 'break':
        return this.#break(step);
      case 'mend':
        return this.#mend();
      case 'wait':
        return this.#trial.settle();
      default:
        return unreachable(step);
    }
  }

  /** Returns an open end. While the medium is broken, a new one gets no answer. */
  async #endOf(route: Route): Promise<End> {
    const known = this.#ends.findLast(({ isOpen, server, to }) => isOpen && server.sid === route.from && to === route.to);
    if (known !== undefined) return known;
    if (this.#broken !== undefined) return this.#driver.open(this.#server(route.from), route.to);
    const end = await this.#connect(route);
    // A failure would be hard to replay if the next step raced with the rest of the handshake.
    await this.#trial.settle();
    return end;
  }

  #send(end: End, { bytes, count = 1 }: TransportStep & { type: 'send' }): void {
    if (this.#broken !== undefined) this.#unreached.delete(nameBreak(this.#broken));
    // A transport may rely on the handshake.
    if (!this.#ends.includes(end)) return;
    if (bytes >= LARGE_BYTES && this.#driver.isCalm) this.#unreached.delete(LARGE_MESSAGE);
    for (let i = 0; i < count; i++) {
      const payload = randomBytes(this.#trial.random, Math.min(bytes, end.server.transport.payloadBytesMax ?? bytes));
      const run = { zxid: makeZxid(1, end.sent.length), payloads: [payload] };
      // Empty requests would all be equal, and hide a repetition.
      if (bytes === 0) this.#driver.send(end);
      else this.#driver.send(end, end.isOpener ? { type: 'REQUEST', payload } : { type: 'PROPOSAL', run });
    }
  }

  async #connect({ from, to }: Route): Promise<End> {
    const { learner, leader } = await this.#driver.connect(this.#server(from), to);
    this.#ends.push(learner, leader);
    return learner;
  }

  async #restart(server: TestedServer): Promise<void> {
    const driver = this.#driver;
    const peers = this.#ends.filter(({ isOpen, peer }) => isOpen && peer?.server === server);
    const wasCalm = driver.isCalm;
    if (peers.length > 0) this.#unreached.delete(RESTART);
    driver.isCalm = false;
    driver.stop(server);
    if (wasCalm) for (const end of peers) await driver.untilClosed(end);
    // A transport may need its medium to start. The stop has gone unnoticed by then.
    await this.#mend();
    this.#servers.set(server.sid, await driver.startAgain(server.sid));
  }

  async #break(step: BreakStep): Promise<void> {
    if (this.#broken !== undefined && this.#broken.how === step.how) return;
    if (this.#broken !== undefined) await this.#trial.settle();
    this.#driver.isCalm = false;
    this.#broken = step;
    await this.#trial.untilSettled(this.#world.breakMedium?.(step.how), "the world's breakMedium()");
  }

  async #mend(): Promise<void> {
    if (this.#broken === undefined) return;
    this.#broken = undefined;
    await this.#trial.settle();
    await this.#trial.untilSettled(this.#world.mendMedium?.(), "the world's mendMedium()");
    await this.#driver.untilAllReady();
  }

  /** Waits until an end has delivered its messages, or has learned that its channel is closed. */
  async #drain(end: End): Promise<void> {
    const driver = this.#driver;
    const peer = end.peer as End;
    // After a fault, a transport need not notice a dead channel before it sends.
    if (!driver.isCalm && end.isOpen) driver.send(end);
    if (end.isOpen) await (peer.isOpen ? driver.untilDelivered(end) : driver.untilClosed(end));
    // Data for a closed socket causes a reset, which may discard what that socket has sent.
    if (driver.isCalm && end.closedBy === 'onClose' && end.isDelivered) await driver.untilDelivered(peer);
  }

  #server(sid: Sid): TestedServer {
    return this.#servers.get(sid) as TestedServer;
  }
}

function nameBreak({ how }: BreakStep): string {
  return how === undefined ? 'a broken medium' : nameFault(how);
}
