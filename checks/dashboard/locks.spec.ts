/** Many locks in a real browser: their order, their filter, their pages, and all waiters of one. */
import assert from 'node:assert/strict';
import { CreateMode, Lock } from 'quorate';
import { atDesk } from './desk.ts';
import { test } from './fixtures.ts';

const LONG = `/locks/${'invoice-of-a-customer-'.repeat(12)}`;

test('a lock among 260 is found, with all its waiters, at an address that can be shared', ({ browser }) =>
  atDesk(browser, 'locks', async ({ ensemble, client, url, visit, shoot }) => {
    const { page } = visit;
    await Promise.all(Array.from({ length: 260 }, (_, index) => new Lock(client, `/locks/n${index}`, { data: 'shop-1' }).acquire()));
    await new Lock(client, LONG, { data: 'shop-2.example.com:4711' }).acquire();
    const other = await ensemble.connect();
    for (let index = 1; index <= 60; index++)
      await other.create(`${LONG}/lock-`, `waiter-${index}`, { mode: CreateMode.EPHEMERAL_SEQUENTIAL });

    await page.goto(`${url}#locks`);
    const first = await visit.sees(page.getByRole('row').nth(1), 'invoice', 'waiter-1', 'and 55 more');
    const [name, row] = [await first.getByRole('cell').first().boundingBox(), await first.boundingBox()];
    assert.ok(name && row && name.width < row.width / 2, 'a long name leaves room for the other columns');
    await shoot('list');

    await visit.press('Next');
    await visit.sees(page.getByRole('main'), 'page 2 of 6', '261 found');
    await page.keyboard.press('Enter');
    await page.waitForURL(/#locks\?page=3$/);

    // The second part is typed while the first is being read.
    const asked = Promise.withResolvers<void>();
    await page.route(/find=n25&/, () => asked.resolve());
    await page.getByLabel('Filter').pressSequentially('n25');
    await asked.promise;
    await page.keyboard.type('9');
    await page.waitForURL(/#locks\?find=n259$/);
    await page.reload();
    await visit.row('/locks/n259', 'shop-1');
    await visit.sees(page.getByRole('main'), /\b1 found/);
    await page.getByLabel('Filter').fill('nowhere');
    await visit.sees(page.getByRole('main'), 'Nothing matches', 'has searched 261 names');
    await shoot('nothing');

    await page.getByLabel('Filter').fill('invoice');
    await page.getByRole('link', { name: 'and 55 more' }).click();
    await visit.row('shop-2', 'Holder');
    await visit.press('Next');
    const last = await visit.row('61', 'waiter-60', 'Waiting');
    await shoot('line');
    await last.getByRole('link').click();
    await visit.row('waits for the lock /locks/invoice');
  }));
