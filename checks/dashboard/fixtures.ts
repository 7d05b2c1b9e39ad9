/** The browser, the programs and the servers that the tests of the page share. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { launchBrowser, STEP_TIMEOUT_MS } from '../harness/browser.ts';
import { bundle } from '../harness/bundle.ts';
import { test as base } from '../harness/fixtures.ts';
import { freePorts } from '../harness/free-ports.ts';
import { foundEnsemble, PROGRAM } from '../harness/quorate.ts';
import type { ServerProcess } from '../harness/server-process.ts';
import { SUPER_DIGEST, SUPER_PROOF } from '../harness/settings.ts';
import { PROXY_NAME } from './proxies.ts';
import { FOREIGN_NAME } from './strangers.ts';

const { SCREENSHOTS } = process.env;

export const SILENT = { info() {}, warn() {}, error() {} };

export const test = base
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

export function hostsOf(servers: readonly ServerProcess[]): string {
  return servers.map(({ address }) => address).join();
}

export async function killAll(servers: readonly ServerProcess[]): Promise<void> {
  await Promise.all(servers.map((server) => server.kill()));
}

/** Opens a page for some work, which fails if the page has an error or breaks its own policy. */
export async function inPage(
  browser: Browser,
  name: string,
  work: (page: Page, shoot: Shoot) => Promise<void>,
  options?: BrowserContextOptions,
): Promise<void> {
  const [username = '', password = ''] = SUPER_PROOF.split(':');
  const context = await browser.newContext({
    viewport: { width: 1280, height: 720 },
    httpCredentials: { username, password },
    ignoreHTTPSErrors: true,
    ...options,
  });
  context.setDefaultTimeout(STEP_TIMEOUT_MS);
  const page = await context.newPage();
  const shoot: Shoot = async (view) => {
    const size = page.viewportSize();
    if (SCREENSHOTS === undefined || size === null) return;
    for (const width of [390, size.width]) {
      await page.setViewportSize({ ...size, width });
      await page.screenshot({ path: join(SCREENSHOTS, `${name}-${view}-${width}.png`), fullPage: true });
    }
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

/** Takes screenshots under a name: on a phone, and as the page is. */
export type Shoot = (name: string) => Promise<void>;
