/**
 * Uses the page behind nginx, over HTTP and over TLS, at a server that requires SASL. The page is
 * that of the admin port, or is mounted with a client that logs in.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { dashboard } from '@quorate/dashboard';
import { acceptDigestMd5, connect, startServer } from '@quorate/node';
import type { Page } from 'playwright-core';
import type { Client } from 'quorate';
import { Authority } from '../harness/certificates.ts';
import { freePorts } from '../harness/free-ports.ts';
import { SUPER_DIGEST } from '../harness/settings.ts';
import { startNginx } from './nginx.ts';
import { FLAGS } from './shop.ts';
import { checkOtherOrigins, FOREIGN_NAME } from './strangers.ts';
import { Visit } from './visit.ts';

/** The proxy's name. A browser treats it unlike loopback, and sends no `Sec-Fetch-Site` by HTTP. */
export const PROXY_NAME = 'ops.test';

/** The directives that docs/operating/dashboard.md advises. */
const ADVISED = 'proxy_set_header Host $http_host; client_max_body_size 4m;';

/** Edits of null data: the new data, the difference, and what the page then shows. */
const EDITS: readonly (readonly [string | null, RegExp, string])[] = [
  ['green', /− \(null\)\s+\+ green/, 'green'],
  ['', /− green\s+\+ \(empty\)/, 'Its data is empty.'],
  [null, /− \(empty\)\s+\+ \(null\)/, 'Its data is null.'],
];

export async function checkProxies(page: Page, folder: string): Promise<void> {
  const hosts = [PROXY_NAME];
  await using server = await startServer({
    memory: true,
    client: { port: 0 },
    admin: { port: 0, allowChanges: true, hosts },
    superDigest: SUPER_DIGEST,
    sasl: { mechanism: acceptDigestMd5({ shop: 'secret' }) },
    enforceAuth: ['sasl'],
  });
  const sasl = { mechanism: 'DIGEST-MD5', username: 'shop', password: 'secret' } as const;
  await using client = await connect(server.clientAddress as string, { sasl, sessionTimeoutMs: 30_000 });
  await client.create('/config/flags', FLAGS, { parents: true });
  const service = createServer(dashboard(client, { hosts, allow: () => true, allowChanges: () => true }));
  await once(service.listen(0, '127.0.0.1'), 'listening');
  const [mounted, admin] = [`127.0.0.1:${(service.address() as AddressInfo).port}`, server.adminAddress as string];
  const tls = await writeCertificate(folder);
  const setups = [
    { name: 'defaults', upstream: mounted, directives: '' },
    { name: 'defaults, admin port', upstream: admin, directives: '' },
    { name: 'Host without the port', upstream: mounted, directives: 'proxy_set_header Host $host;' },
    { name: 'TLS', upstream: mounted, directives: '', tls },
    { name: 'TLS, admin port, as advised', upstream: admin, directives: ADVISED, tls },
  ];
  const ports = await freePorts(setups.length);
  const sites = setups.map((setup, index) => ({ ...setup, port: ports[index] as number }));
  try {
    await using _nginx = await startNginx(join(folder, 'nginx'), sites);
    const visit = new Visit(page);
    for (const site of sites) {
      const url = `${site.tls === undefined ? 'http' : 'https'}://${PROXY_NAME}:${site.port}/ops/`;
      await page.goto(url);
      await checkEdits(visit, client, `/edited-${site.port}`, site === sites[0] ? EDITS : EDITS.slice(0, 1));
      if (site.upstream === admin) await checkLargeImport(visit, client, site.directives === ADVISED);
      await checkOtherOrigins(page.context(), url, { client, names: [PROXY_NAME, FOREIGN_NAME] });
      if (site.name === 'defaults') await checkUnlistedName(visit, client, url.replace(PROXY_NAME, FOREIGN_NAME));
      console.log(`nginx, ${site.name}: an edit works, and strangers change nothing`);
    }
  } finally {
    service.close().closeAllConnections();
  }
}

async function checkEdits(visit: Visit, client: Client, path: string, edits: typeof EDITS): Promise<void> {
  const { dialog } = visit;
  await client.createNull(path);
  await visit.goTo(path);
  await visit.sees(visit.region('Znode'), 'Its data is null.');
  for (const [data, difference, shown] of edits) {
    await visit.press('Edit…');
    if (data === null) await dialog.getByLabel('Null instead of empty data').check();
    else await dialog.getByLabel('New data').fill(data);
    await visit.sees(visit.region('Difference'), difference);
    await visit.press('Save');
    await dialog.waitFor({ state: 'detached' });
    await visit.sees(visit.region('Znode'), shown);
    assert.deepEqual((await client.getDataOrNull(path)).data?.length, data?.length);
  }
}

/** Imports more than the 1 MB that nginx passes by default. */
async function checkLargeImport(visit: Visit, client: Client, isAllowed: boolean): Promise<void> {
  const { dialog } = visit;
  const znodes = ['/', '/a', '/b'].map((path) => ({ path, text: 'x'.repeat(500_000) }));
  const buffer = Buffer.from(JSON.stringify({ format: 1, znodes }));
  await visit.press('Import…');
  await dialog.getByLabel('File of an export').setInputFiles({ name: 'large.json', mimeType: 'application/json', buffer });
  await dialog.getByLabel('Path of its top').fill('/large');
  await visit.press('Compare');
  if (!isAllowed) return void (await visit.sees(dialog.getByRole('alert'), 'client_max_body_size'));
  await visit.press('Import', dialog);
  await dialog.waitFor({ state: 'detached' });
  assert.equal((await client.exists('/large'))?.numChildren, 2);
}

/** nginx hides the name from the dashboard, so only `Origin` shows that it is not listed. */
async function checkUnlistedName(visit: Visit, client: Client, url: string): Promise<void> {
  await visit.page.goto(url);
  await visit.goTo('/config/flags');
  await visit.sees(visit.region('Znode'), 'discount');
  await visit.press('Edit…');
  await visit.dialog.getByLabel('New data').fill('"changed"');
  await visit.press('Save');
  await visit.sees(visit.dialog.getByRole('alert'), 'add that name to the option hosts');
  assert.equal(String((await client.getData('/config/flags')).data), FLAGS);
}

async function writeCertificate(folder: string): Promise<{ readonly key: string; readonly cert: string }> {
  const issued = await (await Authority.found('proxies')).issue(PROXY_NAME);
  const files = { key: join(folder, 'proxy-key.pem'), cert: join(folder, 'proxy.pem') };
  writeFileSync(files.key, issued.key);
  writeFileSync(files.cert, issued.cert);
  return files;
}
