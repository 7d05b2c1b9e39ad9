/** A thousand clients wait for one lock. A release wakes one of them. */
import type { Connection, Connector } from '@quorate/client';
import { OpCode } from '@quorate/protocol';
import { Client, Ensemble } from 'quorate';
import { expect, it } from 'vitest';
import { Lock } from '../src/index.js';

const WAITERS = 1_000;
const RELEASES = 20;

/** Counts the events of watches, and the client's own requests. */
class Counting implements Connector {
  events = 0;
  requests = 0;
  readonly servers: number;
  readonly #inner: Connector;

  constructor(inner: Connector) {
    this.#inner = inner;
    this.servers = inner.servers;
  }

  connect(index: number, handler: Parameters<Connector['connect']>[1]): Connection {
    const connection = this.#inner.connect(index, {
      onOpen: () => handler.onOpen(),
      onMessage: (message) => {
        if (message.kind === 'event') this.events++;
        handler.onMessage(message);
      },
      onClose: (reason) => handler.onClose(reason),
    });
    return {
      send: (message) => {
        // The client renews its lease by syncs, as time passes.
        if (message.kind === 'request' && message.xid > 0 && message.request.type !== OpCode.sync) this.requests++;
        connection.send(message);
      },
      close: () => connection.close(),
    };
  }
}

it('wakes one of a thousand waiters', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const counting = new Counting(ensemble.connector());
  const clients = await Promise.all(Array.from({ length: 10 }, () => Client.connect({ connector: counting })));
  const first = await new Lock(clients[0] as Client, '/locks/a').acquire();
  let woken: () => void = () => {};
  let held = first;
  const waiting: Promise<void>[] = [];
  for (let i = 0; i < WAITERS; i++) {
    const lock = new Lock(clients[i % clients.length] as Client, '/locks/a');
    const acquired = lock.acquire().then((hold) => {
      held = hold;
      woken();
    });
    waiting.push(acquired);
  }
  await Promise.all(clients.map((client) => client.sync()));
  // All clients stand in line. Each has listed the line, and watches the znode before its own.
  const watcher = clients[0] as Client;
  for (let there = 0; there < WAITERS + 1; there = (await watcher.getChildren('/locks/a')).children.length);
  // The last clients still wait for two answers.
  for (let round = 0; round < 4; round++) await Promise.all(clients.map((client) => client.sync()));
  counting.events = 0;
  counting.requests = 0;
  for (let i = 0; i < RELEASES; i++) {
    const next = new Promise<void>((resolve) => {
      woken = resolve;
    });
    await held.release();
    await next;
  }
  await Promise.all(clients.map((client) => client.sync()));
  // Each release sends one event to the next client. The holder may get one too, because it watches
  // its own znode.
  expect(counting.events).toBeGreaterThanOrEqual(RELEASES);
  expect(counting.events).toBeLessThanOrEqual(2 * RELEASES);
  // The requests are the release, the watch on the client's own znode, and perhaps a listing.
  expect(counting.requests).toBeLessThanOrEqual(3 * RELEASES);
  await Promise.allSettled([...waiting, ...clients.map((client) => client.close())]);
});
