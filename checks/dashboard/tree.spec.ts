/** The tree, for an operator beside whom others change it. Each action is by the keyboard. */
import { readFile } from 'node:fs/promises';
import type { Client } from 'quorate';
import { expect } from 'vitest';
import { atDesk, type Desk } from './desk.ts';
import { test } from './fixtures.ts';

function treeTest(title: string, work: (desk: Desk) => Promise<void>): void {
  test.concurrent(title, ({ browser }) => atDesk(browser, 'tree', work));
}

const read = async (client: Client, path: string): Promise<string> => String((await client.getData(path)).data);

function replace(client: Client, path: string): Promise<unknown> {
  return client.multi([
    { op: 'delete', path },
    { op: 'create', path, data: 'theirs' },
  ]);
}

async function edit({ client, url, visit }: Desk, stored: string, change: (shown: string) => string): Promise<void> {
  await client.create('/config', stored);
  await visit.page.goto(`${url}#tree?path=/config`);
  await visit.key('Edit…');
  await visit.type('New data', change(await visit.dialog.getByRole('textbox').inputValue()));
}

treeTest('an edit does not overwrite the successor of its znode', async (desk) => {
  const { client, visit } = desk;
  await edit(desk, 'old', () => 'mine');
  await replace(client, '/config');
  await visit.key('Save');
  await visit.sees(visit.dialog.getByRole('alert'), '/config was deleted and created again');
  await visit.key('Compare with version 0');
  await visit.key('Save');
  await visit.sees(visit.dialog.getByRole('alert'), 'may undo their change of line 1');
  expect(await read(client, '/config')).toBe('theirs');
  await visit.key('Save anyway');
  await visit.sees(visit.region('Data'), 'mine');
});

treeTest('an edit of JSON keeps the field that another has changed, and asks before it breaks it', async (desk) => {
  const { client, visit, shoot } = desk;
  await edit(desk, '{"limit":10,"region":"eu"}', (shown) => shown.replace('"limit": 10', '"limit": 20'));
  await client.setData('/config', '{"limit":10,"region":"us"}');
  await visit.key('Compare with version 1');
  await visit.sees(visit.region('Their change'), 'region');
  expect(await visit.region('Their change').locator('mark').allInnerTexts()).toEqual(['eu', 'us']);
  await shoot('merge');
  const saving = Promise.withResolvers<void>();
  await visit.page.route('**/api/set', (route) => saving.promise.then(() => route.continue()));
  await visit.key('Save');
  await visit.sees(visit.dialog, 'Working…');
  expect(await visit.dialog.locator('[inert] textarea').count(), 'nothing can be typed and lost now').toBe(1);
  saving.resolve();
  await visit.sees(visit.region('Data'), '"limit": 20');
  expect(await read(client, '/config')).toBe('{"limit":20,"region":"us"}');

  await visit.key('Edit…');
  await visit.type('New data', '{"limit":');
  await visit.key('Save');
  await visit.sees(visit.dialog.getByRole('alert'), 'no valid JSON');
  expect((await client.exists('/config'))?.version).toBe(2);
  await visit.key('Save anyway');
  await visit.dialog.waitFor({ state: 'detached' });
  expect(await read(client, '/config')).toBe('{"limit":');
});

treeTest('typed text outlives Escape, Back, a reload, its znode and its host', async (desk) => {
  const { client, visit } = desk;
  const { page, dialog } = visit;
  await edit(desk, 'old', () => 'an hour of work');
  for (let presses = 0; presses < 3; presses++) await page.keyboard.press('Escape');
  await visit.sees(dialog.getByRole('alert'), 'is not saved');
  const [asked] = await Promise.all([page.waitForEvent('dialog'), page.evaluate('void setTimeout(() => location.reload())')]);
  await asked.dismiss();
  await client.delete('/config');
  await visit.sees(dialog, '/config does not exist');
  await page.evaluate("location.hash = '#locks'");
  await page.route('**/api/**', (route) => route.abort());
  await visit.sees(dialog, 'does not answer');
  expect(await dialog.getByRole('textbox').inputValue()).toBe('an hour of work');
  await visit.key('Discard it');
  await dialog.waitFor({ state: 'detached' });
});

treeTest('a deletion offers an export, and spares what was not shown', async ({ client, url, visit, shoot }) => {
  await client.create('/app/key', 'old', { parents: true });
  await visit.page.goto(`${url}#tree?path=/app`);
  await visit.key('Delete…');
  await visit.sees(visit.dialog, /This deletes 2 znodes for good\.Export first/);
  const [download] = await Promise.all([visit.page.waitForEvent('download'), visit.key('Export first')]);
  expect(JSON.parse(await readFile(await download.path(), 'utf8')).znodes).toContainEqual({ path: '/key', text: 'old' });
  await replace(client, '/app/key');
  await visit.key('Delete 2 znodes');
  await visit.sees(visit.dialog.getByRole('alert'), '/app/key was created or changed');
  await shoot('delete');
  expect(await read(client, '/app/key')).toBe('theirs');
  await visit.key('Delete 2 znodes');
  await visit.key('Delete anyway');
  await visit.dialog.waitFor({ state: 'detached' });
  expect(await client.exists('/app')).toBeUndefined();
});

treeTest('an import writes only what its comparison has seen', async ({ client, url, visit, shoot }) => {
  await client.create('/config', 'old');
  await visit.page.goto(`${url}#tree?path=/config`);
  await visit.key('Import…');
  const buffer = Buffer.from('{"format":1,"znodes":[{"path":"/","text":"mine"}]}');
  await visit.tabTo(visit.dialog.getByLabel('File of an export'));
  await visit.page.locator(':focus').setInputFiles({ name: 'config.json', mimeType: 'application/json', buffer });
  await visit.dialog.getByRole('button', { name: 'Compare' }).dblclick({ delay: 100 });
  await visit.sees(visit.dialog, 'overwrites 1');
  await shoot('import');
  await replace(client, '/config');
  await visit.key('Import', visit.dialog);
  await visit.sees(visit.dialog.getByRole('alert'), 'nothing was imported');
  expect(await read(client, '/config')).toBe('theirs');
  await client.setData('/config', 'busy');
  await visit.key('Import', visit.dialog);
  await visit.key('Import anyway');
  await visit.sees(visit.region('Data'), 'mine');
});

treeTest('nothing of a znode stays while the next is read', async ({ client, url, visit }) => {
  const { page } = visit;
  await client.create('/old/child', '', { parents: true });
  await client.setData('/old', 'old data');
  await page.goto(`${url}#tree?path=/old`);
  await visit.sees(page.getByRole('main'), 'old data', 'child', 'Delete…');
  await page.route('**/api/znode?*', () => {});
  await visit.type('Path', '/new');
  await page.keyboard.press('Enter');
  await visit.sees(page.getByRole('heading'), 'new');
  expect(await page.getByRole('main').innerText()).not.toMatch(/old|child|Delete/);
});

treeTest('a large directory is sorted and searched, and the address keeps the place', async ({ client, url, visit, shoot }) => {
  const { page } = visit;
  await client.create('/orders');
  await client.multi(Array.from({ length: 3_000 }, (_, index) => ({ op: 'create', path: `/orders/order-${3_999 - index}`, data: 'paid' })));
  await page.goto(`${url}#tree?path=/orders`);
  const children = visit.region('Children');
  await visit.sees(children, '3,000 children', 'page 1 of 60', /order-1000.*order-1049/);
  await visit.type('Part of a name', 'R-25');
  await visit.sees(children, '100 of 3,000');
  await visit.key('Next');
  await visit.tabTo(children.getByRole('link', { name: 'order-2550' }));
  await page.keyboard.press('Enter');
  await visit.sees(visit.region('Data'), 'paid');
  await visit.sees(page.locator(':focus'), 'order-2550');
  await page.reload();
  await visit.sees(visit.region('Children'), 'page 2 of 2', /order-2550.*order-2599/);
  expect(await page.getByLabel('Part of a name').inputValue()).toBe('R-25');
  await shoot('search');

  await page.setViewportSize({ width: 390, height: 700 });
  await page.getByRole('link', { name: 'order-2599' }).click();
  await visit.sees(page.getByRole('heading'), 'order-2599');
  const top = (await visit.region('Data').boundingBox())?.y;
  expect(top, 'a phone shows the value').toSatisfy((y: number) => y > 0 && y < 600);
});

treeTest('a child is created, but nothing in /zookeeper', async ({ client, url, visit, shoot }) => {
  await visit.page.goto(`${url}#tree`);
  await visit.key('New child…');
  await visit.type('Name', 'flags <b>');
  await visit.type('Value', 'on');
  await shoot('new-child');
  await visit.key('Create');
  await visit.sees(visit.region('Data'), 'on');
  expect(await read(client, '/flags <b>')).toBe('on');
  await visit.goTo('/zookeeper');
  await visit.sees(visit.region('Children'), 'quota');
  expect(await visit.region('Znode').getByRole('button').allInnerTexts()).toEqual(['Edit…', 'Export']);
});
