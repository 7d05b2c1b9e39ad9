/** A page on one server in this process, for the tests of what a single view does. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dashboard } from '@quorate/dashboard';
import type { Browser } from 'playwright-core';
import { type Client, Ensemble } from 'quorate';
import { inPage, type Shoot } from './fixtures.ts';
import { Visit } from './visit.ts';

export interface Desk {
  readonly ensemble: Ensemble;
  /** Somebody else who uses the ensemble. */
  readonly client: Client;
  readonly url: string;
  readonly visit: Visit;
  readonly shoot: Shoot;
}

/** Runs work with an empty page, which may open `url` and make changes. */
export async function atDesk(browser: Browser, name: string, work: (desk: Desk) => Promise<void>): Promise<void> {
  await using ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 2_000 });
  const client = await ensemble.connect();
  await using handler = dashboard(client, { allow: () => true, allowChanges: () => true });
  const server = createServer(handler).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  try {
    await inPage(browser, name, (page, shoot) => work({ ensemble, client, url, visit: new Visit(page), shoot }));
  } finally {
    server.close().closeAllConnections();
  }
}
