/** The ways to the page that have rights or servers of their own: `{ join }`, logins, TLS, ACLs. */
import { join } from 'node:path';
import { connect, startServer } from '@quorate/node';
import { openCoordinator } from '@quorate/service';
import type { Locator, Page } from 'playwright-core';
import { type Acl, type Client, CREATOR_ALL_ACL, Permission } from 'quorate';
import { expect } from 'vitest';
import { Authority, type Issued } from '../harness/certificates.ts';
import { freePorts } from '../harness/free-ports.ts';
import { digestOf, SUPER_DIGEST, SUPER_PROOF } from '../harness/settings.ts';
import { ANYTHING } from './anything.ts';
import { inPage, SILENT, test } from './fixtures.ts';
import { ADMIN_COOKIE, inExpress } from './hosts.ts';
import { Visit } from './visit.ts';

const PATH = '/config';
const LOGIN = 'shop:secret';

test('on { join }, the page of one instance shows the lock of another, and makes changes', async ({ browser, folder }) => {
  const members = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  await using instances = new AsyncDisposableStack();
  const open = async (index: number) => {
    const where = { name: 'shop', dataDir: join(folder, String(index)), listen: members[index] as string, members };
    return instances.use(await openCoordinator({ join: where }, { logger: SILENT }));
  };
  const [own, other] = await Promise.all([open(0), open(1), open(2)]);
  await using express = await inExpress(own);
  const client = await other.forEachSession(({ client }) => client).current();
  const backup = other.job('backup', { everyMs: 86_400_000 }, () => {});
  await client.create(PATH, 'blue');
  await inPage(browser, 'join', async (page) => {
    const visit = new Visit(page);
    await page.context().addCookies([ADMIN_COOKIE]);
    await page.goto(express.url);
    await visit.verdict(/^1server failure can be tolerated/);
    await visit.view('Locks');
    await other.locks.request('invoices', () => visit.row('invoices', `:${process.pid}`));
    await checkEdit(visit, client);
    await visit.view('Jobs');
    await pause(visit, await visit.row('backup'));
    expect(await backup.isPaused()).toBe(true);
  });
});

test.for(['http', 'https'])('on an admin port by %s, a wrong password shows only the health', async (scheme, { browser }) => {
  const tls = scheme === 'https' ? ({ ...(await issue()).server, clientCertificates: 'NONE' } as const) : undefined;
  const admin = { port: 0, allowChanges: true, tls };
  await using server = await startServer({ memory: true, client: { port: 0 }, admin, superDigest: SUPER_DIGEST });
  await using client = await connect(server.clientAddress as string);
  await client.addAuth('digest', SUPER_PROOF);
  await client.create(PATH, 'blue', { acl: CREATOR_ALL_ACL });
  await inPage(browser, 'login', async (page) => {
    const visit = new Visit(page);
    const [username = '', password = ''] = SUPER_PROOF.split(':');
    // Playwright answers the browser's prompt once, and cancels the next one.
    await page.context().setHTTPCredentials({ username, password: 'wrong' });
    await page.goto(`${scheme}://${server.adminAddress}/dashboard`);
    await visit.verdict('The only server is up');
    await visit.view('Tree');
    await visit.sees(page.getByRole('alert'), 'Log in');
    expect(await page.getByRole('main').innerText()).not.toContain('config');

    await page.context().setHTTPCredentials({ username, password });
    await page.getByRole('button', { name: 'Log in' }).first().click();
    await visit.sees(visit.region('Children'), 'config');
    await checkEdit(visit, client);
  });
});

test('on an admin port, a client certificate is a login', async ({ browser }) => {
  const { server: tls, client: operator } = await issue();
  const admin = { port: 0, allowChanges: true, tls };
  await using server = await startServer({ memory: true, client: { port: 0 }, admin, superX509: 'CN=operator' });
  await using client = await connect(server.clientAddress as string);
  await client.create(PATH, 'blue');
  const origin = `https://${server.adminAddress}`;
  const clientCertificates = [{ origin, key: Buffer.from(operator.key), cert: Buffer.from(operator.cert) }];
  const work = async (page: Page): Promise<void> => {
    await page.goto(`${origin}/dashboard`);
    await checkEdit(new Visit(page), client);
  };
  await inPage(browser, 'certificate', work, { clientCertificates });
});

test('with TLS, a login and ACLs, the page may do what its coordinator may, and no more', async ({ browser }) => {
  const { server: serverTls, client: tls } = await issue();
  await using server = await startServer({ memory: true, secureClient: { port: 0, tls: serverTls } });
  const hosts = server.secureClientAddress as string;
  await using client = await connect(hosts, { tls });
  await using coordinator = await openCoordinator({ connect: hosts, tls, auth: LOGIN }, { acl: only(LOGIN), logger: SILENT });
  await using express = await inExpress(coordinator);
  await client.addAuth('digest', LOGIN);
  await client.create(PATH, 'blue', { acl: only(LOGIN) });
  await client.create('/payroll', 'canary', { acl: only('clerk:secret') });
  const backup = coordinator.job('backup', { everyMs: 86_400_000 }, () => {});
  const mails = await coordinator.queue('mails', ANYTHING);
  await inPage(browser, 'acl', async (page) => {
    const visit = new Visit(page);
    await page.context().addCookies([ADMIN_COOKIE]);
    await page.goto(express.url);
    await visit.verdict('The only server is up');
    await visit.goTo('/payroll');
    await visit.sees(page.getByRole('alert'), '/payroll is closed to this client by an ACL');
    expect(await page.content()).not.toContain('canary');
    await checkEdit(visit, client);
    expect(await page.content()).not.toContain(digestOf(LOGIN));

    await visit.view('Jobs');
    await pause(visit, await visit.row('backup'));
    await visit.view('Queues');
    await (await visit.row('mails')).getByRole('link').click();
    await pause(visit, page.getByRole('main'));
    expect([await backup.isPaused(), await mails.isPaused()]).toEqual([true, true]);
  });
});

/** Changes `PATH` from blue to green in the page. */
async function checkEdit(visit: Visit, client: Client): Promise<void> {
  await visit.goTo(PATH);
  await visit.sees(visit.region('Znode'), 'blue');
  await visit.press('Edit…');
  await visit.dialog.getByLabel('New data').fill('green');
  await visit.press('Save');
  await visit.dialog.waitFor({ state: 'detached' });
  await client.sync();
  expect(String((await client.getData(PATH)).data)).toBe('green');
}

async function pause(visit: Visit, within: Locator): Promise<void> {
  await visit.press('Pause…', within);
  await visit.press('Pause', visit.dialog);
  await visit.dialog.waitFor({ state: 'detached' });
}

async function issue(): Promise<Record<'server' | 'client', Issued>> {
  const authority = await Authority.found('ways');
  return { server: await authority.issue('127.0.0.1'), client: await authority.issue(undefined, { commonName: 'operator' }) };
}

/** Returns the ACL that admits one login. `CREATOR_ALL_ACL` would admit its certificate too. */
function only(login: string): Acl[] {
  return [{ perms: Permission.ALL, id: { scheme: 'digest', id: digestOf(login) } }];
}
