/**
 * Uses the dashboard in Chromium. dashboard.spec.ts tours all views on each kind of host, with
 * tests that run at the same time, because they mostly wait for the page's next poll. ways.spec.ts
 * adds `{ join }`, logins, TLS and ACLs. Each other file tests one part of the page.
 *
 * The check takes Vitest's options, such as the name of a file, and two variables:
 *
 *     SCREENSHOTS=FOLDER  also takes a screenshot of each view
 *     CHROMIUM=PATH       the browser; /usr/bin/chromium by default
 */
import assert from 'node:assert/strict';
import { openCoordinator } from '@quorate/service';
import type { Browser, Page } from 'playwright-core';
import { startApache } from '../harness/apache.ts';
import type { ServerProcess } from '../harness/server-process.ts';
import { SUPER_PROOF } from '../harness/settings.ts';
import { checkEndSession, checkHandOver, checkOrders, checkTreeChanges } from './changes.ts';
import { hostsOf, inPage, killAll, type Shoot, SILENT, test } from './fixtures.ts';
import { ADMIN_COOKIE, byCommand, inExpress, inFastify } from './hosts.ts';
import { checkMissedNight, checkRolloutAndLostQuorum } from './incidents.ts';
import { checkProxies } from './proxies.ts';
import { openShop, type Shop } from './shop.ts';
import { checkStrangers } from './strangers.ts';
import { checkKeyboardAndPhone, checkViews } from './views.ts';
import { Visit } from './visit.ts';

const PAGE_BYTES_MAX = 150_000;

test.concurrent('mounted in Express, also while servers fail', async ({ browser, instance, ours }) => {
  await using shop = await openShop(ours.hosts, instance);
  await using coordinator = await openCoordinator({ connect: ours.hosts, auth: SUPER_PROOF }, { logger: SILENT });
  await using express = await inExpress(coordinator);
  await checkPage(browser, { name: 'express', url: express.url, shop, servers: ours.servers });
});

test.concurrent('by `quorate ui` against Apache ZooKeeper', async ({ browser, folder, quorate, instance, onTestFinished }) => {
  // This is Apache's default. With TTLs, an import would ask which znodes have one.
  const { processes: servers } = await startApache(3, folder, ['-Dzookeeper.extendedTypesEnabled=false']);
  onTestFinished(() => killAll(servers));
  await using command = await byCommand(quorate, hostsOf(servers));
  await using shop = await openShop(hostsOf(servers), instance);
  await checkPage(browser, { name: 'apache', url: command.url, shop, servers });
});

test.concurrent('behind nginx', ({ browser, folder }) => inPage(browser, 'nginx', (page) => checkProxies(page, folder)));

test.concurrent.for([
  ['a rollout and a lost quorum', checkRolloutAndLostQuorum],
  ['a missed night', checkMissedNight],
] as const)('the page explains %s', ([, check], { browser, folder, onCall }) =>
  inPage(browser, 'incident', (page, shoot) => check({ visit: new Visit(page), program: onCall, folder, shoot })),
);

test.concurrent('mounted in Fastify', async ({ browser, instance, ours }) => {
  await using shop = await openShop(ours.hosts, instance);
  await using coordinator = await openCoordinator({ connect: ours.hosts, auth: SUPER_PROOF }, { logger: SILENT });
  await using fastify = await inFastify(coordinator);
  await checkPage(browser, { name: 'fastify', url: fastify.url, shop });
});

test.concurrent('on an admin port', async ({ browser, instance, ours }) => {
  await using shop = await openShop(ours.hosts, instance);
  await checkPage(browser, { name: 'admin', url: `http://127.0.0.1:${ours.adminPort}/dashboard`, shop });
});

interface Way {
  readonly name: string;
  readonly url: string;
  readonly shop: Shop;
  /** The servers, if they are to be killed at the end. */
  readonly servers?: readonly ServerProcess[];
}

function checkPage(browser: Browser, way: Way): Promise<void> {
  return inPage(browser, way.name, (page, shoot) => checkWay(page, way, shoot));
}

async function checkWay(page: Page, { name, url, shop, servers }: Way, shoot: Shoot): Promise<void> {
  const [context, visit] = [page.context(), new Visit(page)];
  const faults: string[] = [];
  let bytes = 0;
  page.on('response', (response) => {
    if (!response.url().startsWith(url)) faults.push(`a request has gone to ${response.url()}`);
    if (response.request().resourceType() !== 'fetch') bytes += Number(response.headers()['content-length'] ?? 0);
  });
  const policy = (await page.goto(url))?.headers()['content-security-policy'] ?? '';
  assert.match(policy, /^default-src 'none'(?:; [\w-]+ '(?:self|none|script)')+$/);
  await checkViews(visit, shop, shoot);
  assert.ok(bytes < PAGE_BYTES_MAX, `the page has ${bytes} bytes`);
  if (name === 'express' || name === 'fastify') {
    assert.equal(await page.getByRole('button', { name: 'Edit…' }).count(), 0, 'a visitor may change nothing');
    await context.addCookies([ADMIN_COOKIE]);
  }
  await checkTreeChanges(visit, shop, shoot);
  if (servers !== undefined) await checkOrders(visit, shop, shoot);
  await checkEndSession(visit, shop);
  await checkHandOver(visit, name === 'apache' ? 'Apache ZooKeeper' : undefined);
  await checkStrangers(context, url, shop);
  if (name === 'apache') await checkKeyboardAndPhone(visit, shoot);
  if (servers !== undefined) await checkKills(visit, servers, shoot);
  assert.deepEqual(faults, []);
}

/** Kills a follower and then the leader. */
async function checkKills(visit: Visit, servers: readonly ServerProcess[], shoot: Shoot): Promise<void> {
  const { page } = visit;
  await visit.view('Health');
  await page.getByRole('figure', { name: 'Writes per second' }).locator('canvas').waitFor();
  await shoot('health');
  const name = /(\S+) leads/.exec(await (await visit.verdict(/^1server.*leads/)).innerText())?.[1];
  const [leader, follower] = [servers.find(({ address }) => address === name), servers.find(({ address }) => address !== name)];
  await follower?.kill();
  await visit.verdict(/^0server failures can be tolerated/);
  await visit.sees(page.getByRole('list', { name: 'Warnings' }), `${follower?.address} is down. Start it.`);
  await visit.sees(page.getByRole('list', { name: 'Events' }), `${follower?.address} stops following.`);
  await shoot('degraded');
  await visit.view('Locks');
  await visit.row('invoices');
  await leader?.kill();
  await visit.sees(page.getByRole('alert'), 'This is the last answer.');
  await page.reload();
  await visit.row('invoices');
  await visit.view('Health');
  await visit.verdict(new RegExp(`The ensemble is down.*Last seen working at .* 2 of 3 voters up · ${name} leads`));
  await shoot('down');
}
