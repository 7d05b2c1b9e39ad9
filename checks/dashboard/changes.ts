/** Makes each change in the page, and looks at the tree through another client. */
import assert from 'node:assert/strict';
import { connect } from '@quorate/connect';
import { openCoordinator } from '@quorate/service';
import type { Locator } from 'playwright-core';
import { CreateMode, formatSessionId } from 'quorate';
import { until } from '../harness/until.ts';
import { ANYTHING } from './anything.ts';
import { MARKUP, type Shop } from './shop.ts';
import type { Visit } from './visit.ts';

export async function checkTreeChanges(visit: Visit, { client }: Shop, shoot: (name: string) => Promise<void>): Promise<void> {
  const { page, dialog } = visit;
  const read = async (path: string): Promise<string> => client.sync().then(async () => String((await client.getData(path)).data));
  await client.create('/draft/a/b', 'leaf', { parents: true });
  await client.setData('/draft', 'one\r\ntwo\r\n');

  await visit.goTo('/draft');
  await visit.sees(visit.region('Znode'), /one\s+two/);
  await visit.press('Edit…');
  await dialog.getByLabel('New data').fill('one\nthree\n');
  await visit.sees(visit.region('Difference'), /− two\s+\+ three/);
  await client.setData('/draft', 'one\r\ntheirs\r\n');
  await visit.press('Save');
  await visit.sees(dialog.getByRole('alert'), '/draft has another version by now');
  assert.equal(await read('/draft'), 'one\r\ntheirs\r\n', 'an edit overwrites no newer version');
  await visit.press('Compare with version 2');
  await visit.sees(visit.region('Difference'), /− theirs\s+\+ three/);
  await shoot('edit');
  await visit.press('Save');
  await visit.press('Save anyway');
  await dialog.waitFor({ state: 'detached' });
  assert.equal(await read('/draft'), 'one\r\nthree\r\n');

  const [download] = await Promise.all([page.waitForEvent('download'), visit.press('Export')]);
  await visit.sees(visit.region('Znode'), 'Exported 3 znodes.');
  await visit.press('Delete…');
  await visit.sees(dialog, 'This deletes 3 znodes');
  await client.create('/draft/late');
  await visit.press('Delete 3 znodes');
  await visit.sees(dialog.getByRole('alert'), 'nothing was deleted');
  await visit.press('Delete 4 znodes');
  await visit.press('Delete anyway');
  await visit.sees(visit.region('Children'), 'zookeeper');
  await client.sync();
  assert.equal(await client.exists('/draft'), undefined);

  await visit.press('Import…');
  await dialog.getByLabel('File of an export').setInputFiles(await download.path());
  await dialog.getByLabel('Path of its top').fill('/copy');
  await visit.press('Compare');
  await visit.sees(dialog, 'This creates 3 znodes, overwrites 0');
  await visit.press('Import', dialog);
  await visit.sees(visit.region('Data'), 'three');
  assert.deepEqual([await read('/copy'), await read('/copy/a/b')], ['one\r\nthree\r\n', 'leaf']);
  await client.deleteSubtree('/copy');
}

/** Gives each order. It leaves the queue and the job as the views expect them. */
export async function checkOrders(visit: Visit, { hosts }: Shop, shoot: (name: string) => Promise<void>): Promise<void> {
  const { page, dialog } = visit;
  const main = page.getByRole('main');
  const order = async (verb: string, within: Locator): Promise<void> => {
    await visit.key(`${verb}…`, within);
    await visit.key(verb, dialog);
    await dialog.waitFor({ state: 'detached' });
  };
  await using coordinator = await openCoordinator(hosts, { sessionTimeoutMs: 30_000 });
  const mails = await coordinator.queue('mails', ANYTHING);
  const doomed = await mails.add({ to: 'eve@example.com' }, { id: `bounce/${MARKUP}`, key: MARKUP }).then(({ id }) => id);
  await visit.view('Queues');
  await (await visit.row('mails')).getByRole('link').click();
  await visit.row(doomed, '550');
  await shoot('queue');
  await order('Pause', main);
  assert.equal(await mails.isPaused(), true);
  await order('Remove', await visit.row(doomed));
  assert.equal(await mails.find(doomed), undefined);
  await order('Retry', await visit.row('bounce/1'));
  assert.equal((await mails.find('bounce/1'))?.state, 'waiting');
  await visit.sees(page.getByRole('heading'), /Failed 2 tasks/);
  await order('Retry all', main);
  assert.equal((await mails.counts()).failed, 0);
  const { id } = await mails.add({ to: 'bob@example.com' });
  const search = page.getByRole('region', { name: 'Search' });
  await search.getByRole('textbox').fill(id);
  await visit.key('Find', search);
  await visit.sees(search, /a waiting task/);
  await shoot('search');
  await order('Cancel task', search);
  await visit.sees(search, /has no task/);
  assert.equal(await mails.find(id), undefined);
  await order('Resume', main);
  await visit.sees(page.getByRole('heading'), /Failed 3 tasks/);

  const backup = coordinator.job('backup');
  const before = (await backup.lastRun())?.startedAt.getTime();
  await visit.view('Jobs');
  await order('Pause', await visit.row('backup'));
  assert.equal(await backup.isPaused(), true);
  await order('Run now', await visit.row('backup', 'paused'));
  await until('the job runs', async () => (await backup.lastRun())?.startedAt.getTime() !== before);
  await visit.row('backup', 'succeeded', 'on request');
  await shoot('orders');
  await order('Resume', await visit.row('backup', 'paused'));
  assert.equal(await backup.isPaused(), false);
}

export async function checkEndSession(visit: Visit, { hosts, client }: Shop): Promise<void> {
  await using victim = await connect(hosts, { sessionTimeoutMs: 30_000 });
  await victim.create('/stuck-worker', '', { mode: CreateMode.EPHEMERAL });
  await visit.goTo('/stuck-worker');
  await visit.page.getByRole('link', { name: formatSessionId(victim.sessionId) }).click();
  await visit.key('End…', await visit.row('/stuck-worker'));
  await visit.key('End session');
  await visit.dialog.waitFor({ state: 'detached' });
  await until('the client learns that its session has ended', () => victim.state === 'EXPIRED');
  await client.sync();
  assert.equal(await client.exists('/stuck-worker'), undefined);
}

/** @param refusal the reason why it cannot work here. */
export async function checkHandOver(visit: Visit, refusal?: string): Promise<void> {
  await visit.view('Health');
  const leader = /· (.+) leads/.exec(await (await visit.verdict(/ leads/)).innerText())?.[1];
  await visit.key('Hand over…');
  await visit.key('Hand over');
  if (refusal === undefined) return void (await visit.verdict(new RegExp(`^1server.*· (?!${leader} ).+ leads`)));
  await visit.sees(visit.dialog.getByRole('alert'), refusal);
  await visit.key('Close');
}
