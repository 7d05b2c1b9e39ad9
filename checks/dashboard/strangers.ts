/** Tries the API from a page of another origin, and under a foreign name. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { BrowserContext } from 'playwright-core';
import { FLAGS, type Shop } from './shop.ts';

/** A name that the browser is told to resolve to loopback, as DNS rebinding would make it. */
export const FOREIGN_NAME = 'rebound.test';

/** @param context a browser that may make changes at `url`. */
export async function checkStrangers(context: BrowserContext, url: string, { client }: Shop): Promise<void> {
  const base = url.replace(/\/?$/, '/');
  await checkOtherOrigins(context, base, { client, names: ['127.0.0.1'] });
  await using page = await context.newPage();
  for (const route of ['', 'api/health', 'api/znode?path=/config/flags'])
    assert.equal((await page.goto(base.replace('127.0.0.1', FOREIGN_NAME) + route))?.status(), 403);
}

/** Calls the API at `base` from pages on another port, under each of the names. */
export async function checkOtherOrigins(
  context: BrowserContext,
  base: string,
  { client, names }: Pick<Shop, 'client'> & { readonly names: readonly string[] },
): Promise<void> {
  const site = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end('<title>another site</title>'));
  await once(site.listen(0, '127.0.0.1'), 'listening');
  const page = await context.newPage();
  const body = JSON.stringify({ path: '/config/flags', text: 'changed', version: 0 });
  const tryAll = (at: string): Promise<string[]> =>
    page.evaluate(
      (given) =>
        Promise.all(
          [
            fetch(`${given.at}api/health`, { credentials: 'include' }),
            fetch(`${given.at}api/znode?path=/config/flags`, { credentials: 'include' }),
            fetch(`${given.at}api/set`, {
              method: 'POST',
              credentials: 'include',
              body: given.body,
              headers: { 'content-type': 'application/json' },
            }),
            fetch(`${given.at}api/set`, { method: 'POST', credentials: 'include', body: given.body, mode: 'no-cors' }),
          ].map((call) =>
            call.then(
              ({ status }) => String(status),
              () => 'blocked',
            ),
          ),
        ),
      { at, body },
    );
  try {
    for (const name of names) {
      await page.goto(`http://${name}:${(site.address() as AddressInfo).port}/`);
      assert.deepEqual(await tryAll(base), ['blocked', 'blocked', 'blocked', 'blocked']);
    }
  } finally {
    await page.close();
    site.close().closeAllConnections();
  }
  await client.sync();
  assert.equal(String((await client.getData('/config/flags')).data), FLAGS);
}
