/**
 * Uses the dashboard in Chromium, in each way to reach it. The tests run at the same time, because
 * they mostly wait for the page's next poll. They take Vitest's options, and two variables:
 *
 *     SCREENSHOTS=FOLDER  also takes a screenshot of each view
 *     CHROMIUM=PATH       the browser; /usr/bin/chromium by default
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { openCoordinator } from '@quorate/service';
import type { Browser, Page } from 'playwright-core';
import { startApache } from '../harness/apache.ts';
import { launchBrowser, STEP_TIMEOUT_MS } from '../harness/browser.ts';
import { bundle } from '../harness/bundle.ts';
import { test as base } from '../harness/fixtures.ts';
import { freePorts } from '../harness/free-ports.ts';
import { foundEnsemble, PROGRAM } from '../harness/quorate.ts';
import type { ServerProcess } from '../harness/server-process.ts';
import { SUPER_DIGEST, SUPER_PROOF } from '../harness/settings.ts';
import { checkEndSession, checkHandOver, checkOrders, checkTreeChanges } from './changes.ts';
import { ADMIN_COOKIE, byCommand, inExpress, inFastify } from './hosts.ts';
import { checkMissedNight, checkRolloutAndLostQuorum } from './incidents.ts';
import { checkProxies, PROXY_NAME } from './proxies.ts';
import { openShop, type Shop } from './shop.ts';
import { checkStrangers, FOREIGN_NAME } from './strangers.ts';
import { checkKeyboardAndPhone, checkViews } from './views.ts';
import { Visit } from './visit.ts';

const { SCREENSHOTS } = process.env;

const PAGE_BYTES_MAX = 150_000;
const SILENT = { info() {}, warn() {}, error() {} };

const test = base
  .extend('browser', { scope: 'file' }, async ({}, { onCleanup }) => {
    const args = [`--host-resolver-rules=MAP ${FOREIGN_NAME} 127.0.0.1, MAP ${PROXY_NAME} 127.0.0.1`];
    const browser = await launchBrowser({ args });
    onCleanup(() => browser.close());
    return browser;
  })
  .extend('quorate', { scope: 'file' }, ({ sharedFolder: folder }) => bundle(PROGRAM, { folder }))
  .extend('instance', { scope: 'file' }, ({ sharedFolder: folder }) => bundle(new URL('./instance.ts', import.meta.url), { folder }))
  .extend('onCall', { scope: 'file' }, ({ sharedFolder: folder }) => bundle(new URL('./on-call-instance.ts', import.meta.url), { folder }))
  .extend('ours', async ({ quorate, folder, onTestFinished }) => {
    const settings = [`DigestAuthenticationProvider.superDigest=${SUPER_DIGEST}`];
    const servers = await foundEnsemble({ program: quorate, folder, servers: 3, settings });
    onTestFinished(() => killAll(servers));
    const adminPorts = await freePorts(servers.length);
    for (const [index, server] of servers.entries())
      server.command = [...server.command, `--admin-port=${adminPorts[index]}`, '--admin-allow-changes'];
    await Promise.all(servers.map((server) => server.start()));
    return { servers, hosts: hostsOf(servers), adminPort: adminPorts[0] };
  });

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

function hostsOf(servers: readonly ServerProcess[]): string {
  return servers.map(({ address }) => address).join();
}

async function killAll(servers: readonly ServerProcess[]): Promise<void> {
  await Promise.all(servers.map((server) => server.kill()));
}

/** Opens a page for some work, which fails if the page has an error or breaks its own policy. */
async function inPage(browser: Browser, name: string, work: (page: Page, shoot: Shoot) => Promise<void>): Promise<void> {
  const [username = '', password = ''] = SUPER_PROOF.split(':');
  const context = await browser.newContext({
    viewport: { width: 1200, height: 720 },
    httpCredentials: { username, password },
    ignoreHTTPSErrors: true,
  });
  context.setDefaultTimeout(STEP_TIMEOUT_MS);
  const page = await context.newPage();
  const shoot: Shoot = async (view) => {
    if (SCREENSHOTS !== undefined) await page.screenshot({ path: join(SCREENSHOTS, `${name}-${view}.png`), fullPage: true });
  };
  const faults: string[] = [];
  page.on('pageerror', (error) => faults.push(String(error.stack)));
  page.on('console', (message) => /Content.Security.Policy|Trusted/i.test(message.text()) && faults.push(message.text()));
  try {
    await work(page, shoot);
    assert.deepEqual(faults, []);
  } catch (error) {
    console.error(`${name} has failed. The page says:\n${await page.locator('body').innerText()}\n${faults.join('\n')}`);
    throw error;
  } finally {
    await context.close();
  }
}

/** Takes a screenshot under a name. */
type Shoot = (name: string) => Promise<void>;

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
