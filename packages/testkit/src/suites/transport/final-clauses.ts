/** The tests with which both `transportSuite` and `checkTransport` end. */
import type { Clock } from '@quorate/ports';
import { PAYLOAD_BYTES_MAX, type Sid, type Transport } from '@quorate/zab/internal';
import type { End } from '../../monitors/channel-end.js';
import { explainSilence } from '../../monitors/diagnosis.js';
import { age, BURST } from '../ensemble/ageing.js';
import { ENSEMBLE_RULE, playEnsemble } from '../ensemble/ensemble-steps.js';
import { type TestedPart, Trio } from '../ensemble/trio.js';
import type { Trial } from '../trial.js';
import type { Driver } from './driver.js';
import { connectTwo, duringBreak, type Fixture, lacksMedium, type TrafficClause } from './fixture.js';

/** The servers' time after which a vote counts as lost. */
const VOTE_LOST_MS = 500;
/** The length of a long outage, in the servers' seconds. */
const OUTAGE_SECONDS = 60;

export const finalClauses: readonly TrafficClause[] = [
  {
    name: 'if the world can break its medium: the last message arrives, or its channel closes',
    kind: 'expensive',
    lacks: lacksMedium,
    async check(fixture, trial) {
      const { driver, world } = fixture;
      const { learner } = await connectTwo(driver);
      const { leader } = await driver.accept(driver.open(await driver.start(3), 2));
      // The limit identifies `framed`, also behind a wrapper, which must pass it on.
      const isFramed = learner.server.transport.payloadBytesMax === PAYLOAD_BYTES_MAX;
      // A silent `tcpProxy` has acknowledged the bytes, so only the next ones can reveal the loss.
      const { reliesOnHeartbeats = isFramed || fixture.how === 'silence' } = world;
      const send = (): void => {
        for (const end of [learner, leader]) driver.send(end);
      };
      await duringBreak(fixture, trial, send);
      if (reliesOnHeartbeats) send();
      const advice = reliesOnHeartbeats ? '' : '. If only the next message reveals a loss, give the world reliesOnHeartbeats: true';
      for (const end of [learner, leader])
        await trial.drive(
          () => end.isDelivered || !end.isOpen || !end.peer?.isOpen,
          () => ({ detail: `${explainSilence(end).detail}, and both ends are open${advice}` }),
        );
    },
  },
  {
    name: ENSEMBLE_RULE,
    kind: 'expensive',
    check(fixture, trial) {
      const { driver, world } = fixture;
      const trio = new Trio(trial, (clock) => new TestedTransports(driver, clock));
      return playEnsemble(trio, world, trial, async () => {
        await ageChannel(trio, driver, trial);
        driver.isCalm = false;
        if (world.breakMedium !== undefined) await loseProposal(trio, fixture, trial);
        await outlastPeers(trio, trial);
      });
    },
  },
];

/** Runs `age` on one of the servers' channels, while their clock is stopped. */
async function ageChannel(trio: Trio, driver: Driver, trial: Trial): Promise<void> {
  trial.step('a channel grows old');
  await trio.untilIdle();
  const learners = driver.ends.filter(({ isOpen, isOpener, peer }) => isOpen && isOpener && peer?.isOpen);
  const ends = learners.flatMap((learner) => [learner, learner.peer as End]);
  driver.isTakenOver = true;
  await age(trial, () => {
    // The other channel must not be idle, because a transport may then close it.
    for (const [index, end] of ends.entries()) for (let left = index < 2 ? BURST : 1; left > 0; left--) driver.send(end);
    return driver.untilDelivered(...ends);
  });
  await driver.untilRoom(...ends);
  driver.isTakenOver = false;
  trial.step('a burst of writes crosses the old channel');
  await trio.write(BURST);
}

async function loseProposal(trio: Trio, fixture: Fixture, trial: Trial): Promise<void> {
  trial.step('the medium breaks while the leader sends its last proposal');
  await duringBreak(fixture, trial, () => {
    trio.propose();
    trio.advance(0);
  });
  await trio.write(2);
}

async function outlastPeers(trio: Trio, trial: Trial): Promise<void> {
  trial.step('server 1 is alone for a minute, and then the others return');
  await trio.stop(2, 3);
  for (let second = 0; second < OUTAGE_SECONDS; second++) {
    trio.advance(1_000);
    await trial.wait(trial.isVirtual ? 1_000 : 1);
  }
  await trio.start(2);
  await trio.start(3);
}

class TestedTransports implements TestedPart {
  readonly mayLose = true;
  readonly #driver: Driver;
  readonly #clock: Clock;
  readonly #running = new Set<Sid>();
  /** The votes on each route since one has arrived there: their count, and the newest's time. */
  readonly #votes = new Map<string, { readonly count: number; readonly atMs: number }>();

  constructor(driver: Driver, clock: Clock) {
    this.#driver = driver;
    this.#clock = clock;
  }

  /** Starts a transport ahead of its server, so that the world can wait until it is ready. */
  async transport(sid: Sid): Promise<Transport> {
    const server = await this.#driver.startAgain(sid);
    const view = this.#driver.viewOf(server);
    this.#running.add(sid);
    return {
      payloadBytesMax: view.payloadBytesMax,
      open: view.open,
      start: (handler) => {
        server.handler = {
          onChannel: (from, channel) => handler.onChannel(from, channel),
          onNotification: (from, notification) => {
            this.#votes.delete(`${from} → ${sid}`);
            handler.onNotification(from, notification);
          },
        };
      },
      notify: (to, notification) => {
        const route = `${sid} → ${to}`;
        const count = 1 + (this.#votes.get(route)?.count ?? 0);
        if (this.#running.has(to)) this.#votes.set(route, { count, atMs: this.#clock.now() });
        view.notify(to, notification);
      },
      stop: () => {
        this.#running.delete(sid);
        this.#votes.clear();
        view.stop();
      },
    };
  }

  losses(): string[] {
    const lost = [...this.#votes].filter(([, { count }]) => count > 1);
    return lost.map(([route, { count }]) => `the last ${count} votes of server ${route} have not arrived`);
  }

  pending(): string | undefined {
    for (const end of this.#driver.ends) {
      if (!end.isOpen || !this.#running.has(end.to)) continue;
      if (!end.isDelivered) return `the ${end.sent[end.arrived]?.type} of ${end.route}`;
      if (end.waiters > 0) return `room, ${end.route}`;
    }
    for (const [route, { atMs }] of this.#votes) if (this.#clock.now() - atMs < VOTE_LOST_MS) return `the vote of server ${route}`;
    return undefined;
  }
}
