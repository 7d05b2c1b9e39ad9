/** The program in the bundles. It uses every part of Quorate that is loaded on demand. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';

/** @param {Record<string, any>} entries the modules, by the names under which they are imported. */
export async function useEntries(entries) {
  for (const [name, entry] of Object.entries(entries)) assert(Object.keys(entry).length > 0, `${name} exports nothing`);
  await usePorts(entries['quorate/node']);
  useKeyStores(entries['quorate/node']);
  await useThread(entries['quorate/service'], entries['quorate/client']);
  await useStores(entries['quorate/node'], entries['quorate/machine']);
  assert(!('require' in globalThis), 'a global require is left behind');
  console.log(traceHashes(entries['quorate/testkit']));
  console.log('all parts work');
}

/**
 * Sums up all that some simulated ensembles do under faults. A minifier must not change it.
 * @param {any} testkit
 */
export function traceHashes({ simulate }) {
  return [1, 2, 3].map((seed) => simulate({ seed }).traceHash).join();
}

/** @param {any} node */
async function usePorts({ startServer }) {
  const any = { port: 0 };
  const server = await startServer({ memory: true, client: any, webSocket: any, metrics: any, admin: any });
  await server.ready();
  assert.match(await (await fetch(`http://${server.metricsAddress}/metrics`)).text(), /znode_count/);
  await server.close();
}

/** @param {any} node */
function useKeyStores({ readZooCfg }) {
  for (const type of ['jks', 'p12']) {
    const stores = ['key', 'trust'].map((kind) => `ssl.${kind}Store.location=stores/${kind}.${type}\nssl.${kind}Store.password=password`);
    const text = ['dataDir=data', 'secureClientPort=2281', ...stores].join('\n');
    const { config } = readZooCfg('zoo.cfg', (/** @type {string} */ path) => (path === 'zoo.cfg' ? text : readFileSync(path)));
    assert.match(config.secureClient.tls.key, /PRIVATE KEY/);
  }
}

/**
 * Uses the server's thread, and those of its ports that need a library.
 * @param {any} service @param {any} client
 */
export async function useThread({ openCoordinator }, { Client, websocketConnector }) {
  const [listen, metrics, webSocket] = [`127.0.0.1:${await freePort()}`, { port: await freePort() }, { port: await freePort() }];
  const join = { name: 'bundled', dataDir: 'member', listen, members: [listen], founders: 1, server: { metrics, webSocket } };
  for (const where of ['file:coordination', { join }]) {
    const coordinator = await openCoordinator(where);
    assert.equal(await coordinator.locks.request('a', () => 'held'), 'held');
    await new Promise((resolve) => coordinator.job('tick', '* * * * * *', resolve));
    const sums = await coordinator.queue('sums');
    sums.work((/** @type {{ data: number }} */ { data }) => data + 1);
    assert.equal(await sums.run(1), 2);
    if (typeof where === 'object') {
      const text = await (await fetch(`http://127.0.0.1:${metrics.port}/metrics`)).text();
      for (const name of ['znode_count', 'fsynctime_count', 'process_cpu_seconds_total'])
        assert.match(text, new RegExp(`^${name} [\\d.]*[1-9]`, 'm'));
      const visitor = await Client.connect({ connector: websocketConnector([`ws://127.0.0.1:${webSocket.port}/`], { WebSocket }) });
      await visitor.create('/visited', new Uint8Array(500_000));
      assert.equal((await visitor.getData('/visited')).data.length, 500_000);
      await visitor.close();
    }
    await coordinator.close();
  }
}

/**
 * Takes a server and a machine through snapshots and a restart. Unlike the server's thread, which
 * is a string, their stores pass through the minifier.
 * @param {any} node @param {any} machine
 */
export async function useStores({ connect, startMachine, startServer }, { defineMachine }) {
  const add = (/** @type {string[]} */ texts, /** @type {string} */ text) => texts.push(text);
  const list = defineMachine({ name: 'list', initial: () => [], commands: { add } });
  // A snapshot of these texts takes several reads.
  const [text, count] = ['x'.repeat(50_000), 60];
  for (const before of [0, count]) {
    const server = await startServer({ dataDir: 'server', autocreate: true, snapshotEvery: 20, client: { port: 0 } });
    const replica = await startMachine(list, {
      sid: 1,
      dataDir: 'machine',
      snapshotEvery: 20,
      peers: { 1: `127.0.0.1:${await freePort()}` },
    });
    await Promise.all([server.ready(), replica.ready()]);
    const client = await connect(server.clientAddress);
    for (let n = before + 1; n <= before + count; n++) {
      await client.create(`/${n}`, text);
      assert.equal(await replica.submit('add', text), n);
    }
    assert.equal(String((await client.getData('/1')).data), text);
    for (const part of [client, server, replica]) await part.close();
    for (const store of ['server', 'machine']) assert.match(readdirSync(store).join(), /snapshot/, `the ${store} has no snapshot`);
  }
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  await once(server.close(), 'close');
  return port;
}
