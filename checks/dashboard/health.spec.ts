/** The cards and the warnings of the health view, while one of three real servers is in trouble. */
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import type { ServerProcess } from '../harness/server-process.ts';
import { inPage, test } from './fixtures.ts';
import { byCommand } from './hosts.ts';
import { Visit } from './visit.ts';

test('a server that is down at the start has one warning, and is named like the others', async ({ browser, quorate, ours }) => {
  const follower = await followerOf(ours.servers);
  await follower.kill();
  await using command = await byCommand(quorate, ours.hosts);
  await inPage(browser, 'health', async (page, shoot) => {
    const visit = new Visit(page);
    await page.goto(command.url);
    await visit.sees(itemsOf(visit, 'Warnings'), 'is down');
    expect(await itemsOf(visit, 'Warnings').locator('b').allInnerTexts()).toEqual([
      'The next failure may stop the ensemble.',
      `${follower.address} is down.`,
    ]);
    await visit.sees(itemsOf(visit, 'Servers'), `${follower.address} down`, 'ECONNREFUSED');
    await shoot('down-at-start');
  });
});

test('a frozen server lags, and is up to date only before and after that', async ({ browser, quorate, ours }) => {
  const follower = await followerOf(ours.servers);
  await using command = await byCommand(quorate, ours.hosts);
  await inPage(browser, 'health', async (page, shoot) => {
    const visit = new Visit(page);
    const card = itemsOf(visit, 'Servers').filter({ hasText: follower.address });
    await page.goto(command.url);
    await visit.sees(card, 'follower', 'up to date', 'syncs in');
    follower.signal('SIGSTOP');
    await visit.sees(itemsOf(visit, 'Warnings'), `${follower.address} lags behind.`);
    const text = await card.innerText();
    expect(text).not.toContain('up to date');
    expect(text).toMatch(/lags.*it has stopped answering/s);
    await shoot('frozen');
    follower.signal('SIGCONT');
    await visit.sees(card, 'follower', 'up to date');
  });
});

function itemsOf({ page }: Visit, name: 'Servers' | 'Warnings'): Locator {
  return page.getByRole('list', { name }).getByRole('listitem');
}

async function followerOf(servers: readonly ServerProcess[]): Promise<ServerProcess> {
  const modes = await Promise.all(servers.map((server) => server.mode()));
  return servers[modes.indexOf('follower')] as ServerProcess;
}
