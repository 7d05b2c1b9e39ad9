/** The tests of a close or a stop, at either end and at awkward moments. */
import type { ChannelEnds } from './driver.js';
import { connectTwo, exchange, ROLES, startThree, type TrafficClause } from './fixture.js';

export const closeClauses: readonly TrafficClause[] = [
  {
    name: 'messages sent before a close arrive, then onClose, then nothing',
    async check({ driver }, trial) {
      const { learner, leader } = await connectTwo(driver);
      driver.send(learner);
      driver.send(learner);
      driver.close(learner);
      driver.send(learner);
      driver.send(leader);
      await driver.untilClosed(leader);
      await driver.untilDelivered(learner);
      driver.send(leader);
      await trial.settle();
    },
  },
  {
    name: 'a close from inside onMessage stops the delivery at once',
    async check({ driver }, trial) {
      const { learner, leader } = await connectTwo(driver);
      leader.handler = { onMessage: () => driver.close(leader) };
      for (let i = 0; i < 20; i++) driver.send(learner);
      await driver.untilClosed(learner);
      await trial.settle();
    },
  },
  {
    name: 'a channel to a server that is down reports onClose and nothing else',
    async check({ driver }, trial) {
      const end = driver.open(await driver.start(1), 3);
      end.mayClose = true;
      await driver.untilClosed(end);
      driver.send(end);
      await trial.settle();
    },
  },
  {
    name: 'a server that was down can be reached once it runs',
    async check({ driver }) {
      const one = await driver.start(1);
      const refused = driver.open(one, 2);
      refused.mayClose = true;
      await driver.untilClosed(refused);
      await driver.start(2);
      // A transport may refuse for a while before it dials again.
      driver.isCalm = false;
      await driver.connect(one, 2);
    },
  },
  {
    name: 'a close or a stop right after open leaves no channel open',
    async check({ driver }, trial) {
      const [one, three] = [await driver.start(1), await driver.start(3)];
      await driver.start(2);
      driver.close(driver.open(one, 2));
      driver.open(three, 2);
      driver.stop(three);
      const link = await driver.accept(driver.open(one, 2));
      await trial.settle();
      for (const end of driver.ends) if (end !== link.learner && end !== link.leader) await driver.untilClosed(end);
      await exchange(driver, link, 1);
    },
  },
  {
    name: 'both ends may close at once, and onClose may open the next channel',
    async check({ driver }) {
      const first = await connectTwo(driver);
      const { server } = first.learner;
      for (const end of [first.learner, first.leader]) driver.close(end);
      const second = await driver.accept(driver.open(server, 2));
      let next = second.learner;
      second.learner.handler = { onClose: () => (next = driver.open(server, 2)) };
      driver.close(second.leader);
      await driver.untilClosed(second.learner);
      await exchange(driver, await driver.accept(next), 1);
    },
  },
  {
    name: 'stop closes every channel of its server, and no other',
    async check({ driver }) {
      const links: ChannelEnds[] = [];
      for (const [from, to] of await startThree(driver)) links.push(await driver.accept(driver.open(from, to)));
      for (const { server } of driver.ends) if (server.sid === 2) driver.stop(server);
      for (const end of driver.ends) if (end.to === 2) await driver.untilClosed(end);
      for (const link of links) if (link.learner.isOpen) await exchange(driver, link, 1);
    },
  },
  {
    name: 'a stopped transport reports no channel or notification that was on its way',
    async check({ driver }, trial) {
      const [one, two] = [await driver.start(1), await driver.start(2)];
      await driver.untilNotified(driver.notify(one, 2));
      driver.notify(one, 2);
      driver.open(one, 2).mayClose = true;
      driver.stop(two);
      await trial.settle();
    },
  },
  ...ROLES.flatMap(([role, other]): TrafficClause[] => [
    {
      name: `a ${role} that stops from inside onMessage gets nothing more`,
      async check({ driver }, trial) {
        const link = await connectTwo(driver);
        link[role].handler = { onMessage: () => driver.stop(link[role].server) };
        for (let i = 0; i < 20; i++) driver.send(link[other]);
        await driver.untilClosed(link[other]);
        await trial.settle();
      },
    },
    {
      name: `a ${role} is not told of room after onClose`,
      async check({ driver }, trial) {
        const link = await connectTwo(driver);
        driver.close(link[other]);
        driver.awaitRoom(link[role]);
        await driver.untilClosed(link[role]);
        driver.awaitRoom(link[role]);
        await trial.settle();
      },
    },
  ]),
];
