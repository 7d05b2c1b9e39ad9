/** The tests of election notifications. */
import { REPEATED_NOTIFICATION } from '../../monitors/rules.js';
import { between, pick, shuffled } from '../../world/random-streams.js';
import { startThree, type TrafficClause } from './fixture.js';

export const notificationClauses: readonly TrafficClause[] = [
  {
    name: 'the newest notification arrives, between any two of three servers',
    kind: 'generated',
    async check({ driver }, { random }) {
      const routes = shuffled(random, await startThree(driver));
      for (let round = 0; round < 2; round++) {
        for (let older = between(random, 0, 12); older > 0; older--) driver.notify(...pick(random, routes));
        await driver.untilNotified(...routes.map(([from, to]) => driver.notify(from, to)));
      }
    },
  },
  {
    name: 'if the world reconfigures: a notification arrives with its configs',
    lacks: ({ reconfigures }) =>
      reconfigures ? undefined : 'the world does not say reconfigures: true. Only changes of members need that',
    async check({ driver }) {
      const one = await driver.start(1);
      await driver.start(2);
      let sent = driver.notify(one, 2);
      while (sent.notification.configs === undefined) sent = driver.notify(one, 2);
      await driver.untilNotified(sent);
    },
  },
  {
    name: REPEATED_NOTIFICATION,
    async check({ driver }) {
      const [one, two] = [await driver.start(1), await driver.start(2)];
      const [forth, back] = [driver.notify(one, 2), driver.notify(two, 1)];
      await driver.untilNotified(forth, back);
      for (let i = 0; i < 3; i++) await driver.untilNotifiedAgain(forth, back);
      driver.stop(one);
      await driver.startAgain(1);
      await driver.untilNotifiedAgain(back);
    },
  },
  {
    name: 'a notification to a server that is down harms no other, and arrives once that server runs',
    async check({ driver }, trial) {
      const two = await driver.start(2);
      await driver.start(3);
      const early = driver.notify(two, 1);
      await driver.untilNotified(driver.notify(two, 3, early.notification));
      await trial.settle();
      await driver.start(1);
      await driver.untilNotified(early);
    },
  },
];
