/** Durable servers whose members change, over TCP and TLS. */
import { expect, test } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { addressOf, ChangingEnsemble, clientOf } from './support/changing-ensemble.ts';
import { until } from './support/peer-world.ts';

test('one server becomes three, is removed, and the rest restart with their first options', async () => {
  const ensemble = new ChangingEnsemble({ words: ['conf'] });
  // Server 1 has a lower sid than the founder, which must dial it back.
  const [one, two, three] = [await addressOf(1), await addressOf(2), await addressOf(3)];
  const founder = await ensemble.start(two);
  await founder.ready();
  await (await clientOf(founder)).create('/kept');
  const startRest = () =>
    Promise.all([ensemble.start({ ...one, observer: true }, [two]), ensemble.start({ ...three, observer: true }, [two])]);
  const [joiner] = await startRest();
  await joiner.ready();
  expect(joiner.status.removed).toBeUndefined();
  await ensemble.change([one, two, three]);
  expect(await ask(founder.clientAddress as string, 'conf')).toContain(`:${three.electionPort}:participant;127.0.0.1:`);

  await ensemble.change([one, three]);
  await until(() => founder.status.leader !== 2 && founder.status.serving);
  expect(founder.status.removed).toBe(true);
  expect(ensemble.warnings.filter((line) => line.includes('this server was removed'))).toHaveLength(1);
  await (await clientOf(joiner)).create('/kept/too');
  await ensemble.stopAll();

  const [again] = await startRest();
  await again.ready();
  expect(again.config.voters).toEqual([1, 3]);
  expect(await (await clientOf(again)).exists('/kept/too')).toBeTruthy();
});
