/** A rolling upgrade of the bank from version 1 to 2, under transfers. */
import assert from 'node:assert/strict';
import { until } from '../../harness/until.ts';
import { Branches, type Setting } from './branches.ts';
import { Customers } from './customers.ts';

export async function upgrade(setting: Setting): Promise<string> {
  await using branches = new Branches(setting);
  await branches.found();
  using customers = new Customers(branches);
  const indexesOf = (version: number): number[] => customers.receipts.filter((each) => each.version === version).map(({ index }) => index);
  for (const sid of branches.sids) {
    await customers.progress();
    assert.deepEqual(indexesOf(2), [], `version 2 has begun although process ${sid} lacks it`);
    await branches.kill(sid, { closesFirst: true });
    await branches.start(sid, 2);
  }
  for (const [sid, teller] of branches.running)
    await until(`process ${sid} runs version 2`, async () => (await teller.call('version')) === 2);
  await customers.progress();
  await branches.kill(1);
  await assert.rejects(branches.start(1, 1), { code: 'WRONG_VERSION' });
  await branches.start(1, 2);
  const audit = await customers.audit();
  const last = indexesOf(1).reduce((a, b) => Math.max(a, b));
  assert(indexesOf(2).length > 0 && indexesOf(2).every((index) => index > last), 'version 2 does not begin at one place in the log');
  return `version 2 began after command ${last}, and version 1 is refused: ${audit}`;
}
