/** Looks at each view. */
import assert from 'node:assert/strict';
import { CreateMode } from 'quorate';
import { MARKUP, type Shop } from './shop.ts';
import type { Visit } from './visit.ts';

/** @param shoot takes a screenshot under a name. */
export async function checkViews(visit: Visit, { client, culprit }: Shop, shoot: (name: string) => Promise<void>): Promise<void> {
  const { page } = visit;
  await visit.verdict(/^1server failure can be tolerated3 of 3 voters up · .* leads/);
  await visit.sees(page.getByRole('list', { name: 'Events' }), /\d leads, in epoch/);

  // The first click.
  await visit.view('Locks');
  assert.equal(
    await (await visit.row('invoices', 'shop-1', 'shop-3'))
      .getByRole('cell')
      .nth(1)
      .innerText()
      .then((text) => text.trim()),
    culprit,
  );
  await visit.row('prices', /shared.*shared.*shared/);
  await visit.row('/legacy/import', 'batch-7');
  await shoot('locks');
  const waiter = await client.create('/legacy/import/lock-', MARKUP, { mode: CreateMode.EPHEMERAL_SEQUENTIAL });
  await visit.row('/legacy/import', MARKUP);
  assert.equal(await page.locator('img').count(), 0, 'markup stays text');
  await client.delete(waiter.path);
  await (await visit.row('invoices')).getByRole('link', { name: culprit }).click();
  await visit.row(culprit, 'holds the lock invoices', 'is a replica of stock');
  await page.getByLabel('Filter').fill('');
  await visit.row('shop-3', 'waits for the lock invoices');
  await shoot('sessions');

  await visit.view('Elections');
  await visit.row('mailer', 'shop-1', 'shop-2', 'shop-3');
  await visit.row('/legacy/scheduler', 'cron-1');
  await shoot('elections');
  await visit.view('Jobs');
  await visit.row('nightly report', '0 3 1 1 *', 'Europe/Berlin', 'never', /in \d/);
  await visit.row('exchange rates', /on shop-\d/, 'failed', 'the bank answers <b>503</b>');
  await visit.row('backup', 'every 1 d');
  await shoot('jobs');
  // On the admin port, the first page has this only after the login.
  await visit.view('Health');
  await visit.sees(page.getByRole('list', { name: 'Warnings' }), 'The job "exchange rates" has failed', 'the bank answers <b>503</b>');
  await visit.view('Values');
  await visit.row('banner', '"<img src=x> sale"', 'version 1');
  await shoot('values');
  await visit.view('Queues');
  await visit.row('/mail/outbox', '3 items');
  const mails = await visit.row('mails', '3 workers');
  await shoot('queues');
  await mails.getByRole('link').click();
  await visit.row('bounce/1', '"<img src=x> sale"', 'the server answers <b>550</b>');
  await visit.row('welcome/1', 'key bob', /on shop-\d/);
  await visit.row('welcome/2', 'bob@example.com');
  assert.equal(await page.locator('img').count(), 0, 'markup stays text');
  await visit.view('Limiters');
  await visit.row('payments', '2 at once, 20 starts in 1 s', '<img src=x> tenant: 2 of 2 running', '1 waiting');
  await shoot('limiters');
  await visit.view('Partitions');
  await visit.row('orders', '6 partitions', /shop-\d.*shop-\d.*shop-\d/, 'none');
  await shoot('partitions');
  await visit.view('Machines');
  await visit.row('stock', 'version 1', /(shop-\d:\d+ up to date.*){3}/);
  assert.equal(await page.getByRole('row').count(), 2, 'a queue or a limiter is not listed as a machine');
  await shoot('machines');

  await visit.goTo('/config/flags');
  await visit.sees(visit.region('Data'), '"id": 12345678901234567890');
  await visit.sees(visit.region('Znode'), 'anyone may do everything', String(new Date().getFullYear()));
  await shoot('tree');
  await visit.press('Text');
  await visit.sees(visit.region('Data'), '{"discount":false,');
  await page.getByRole('link', { name: 'config', exact: true }).click();
  await visit.region('Children').getByRole('link', { name: MARKUP }).click();
  await visit.sees(visit.region('Data'), MARKUP);
  assert.equal(await page.locator('img').count(), 0, 'markup stays text');
  await visit.goTo('/config/logo');
  await visit.sees(visit.region('Data'), '89 50 4e 47 00 ff');

  await visit.goTo('/orders');
  await visit.sees(visit.region('Children'), '60 children', 'order-1049');
  await visit.press('Next');
  await visit.sees(visit.region('Children'), 'order-1059');
  await Promise.all([client.create('/orders/order-2000'), client.setData('/orders', 'open')]);
  await visit.sees(visit.region('Children'), '61 children', 'order-2000');
  await visit.sees(visit.region('Data'), 'open');
  await shoot('children');
  await Promise.all([client.delete('/orders/order-2000'), client.setData('/orders', '')]);
}

/** Reaches a znode without a pointer, on a narrow screen and in the dark. */
export async function checkKeyboardAndPhone(visit: Visit, shoot: (name: string) => Promise<void>): Promise<void> {
  const { page } = visit;
  const tabTo = async (text: string): Promise<void> => {
    await visit.tabTo(page.getByText(text, { exact: true }).locator('xpath=ancestor-or-self::*[self::a or self::button]').first());
    await page.keyboard.press('Enter');
  };
  const size = page.viewportSize() ?? { width: 0, height: 0 };
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ colorScheme: 'dark' });
  for (const [view, shown] of [
    ['Health', 'can be tolerated'],
    ['Locks', 'invoices'],
    ['Jobs', 'failed'],
    ['Queues', 'mails'],
    ['Sessions', 'holds'],
    ['Tree', 'config'],
  ] as const) {
    await tabTo(view);
    await visit.sees(page.getByRole('main'), shown);
    assert.equal(await page.evaluate('document.documentElement.scrollWidth'), 360, `${view} fits a phone`);
    await shoot(`phone-${view.toLowerCase()}`);
  }
  await tabTo('config');
  await visit.sees(visit.region('Children'), 'flags');
  await tabTo('flags');
  await visit.sees(visit.region('Data'), 'discount');
  await tabTo('Edit…');
  await visit.dialog.waitFor();
  await page.keyboard.press('Escape');
  await visit.sees(page.locator(':focus'), 'Edit…');
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize(size);
}
