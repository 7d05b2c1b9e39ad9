/** The program in the bundles. It uses every part of Quorate that is loaded on demand. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';

/** @param {Record<string, any>} entries the modules, by the names under which they are imported. */
export async function useEntries(entries) {
  for (const [name, entry] of Object.entries(entries)) assert(Object.keys(entry).length > 0, `${name} exports nothing`);
  await usePorts(entries['quorate/node']);
  useKeyStores(entries['quorate/node']);
  await useThread(entries['quorate/service']);
  assert(!('require' in globalThis), 'a global require is left behind');
  console.log('all parts work');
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

/** @param {any} service */
async function useThread({ openCoordinator }) {
  const listen = `127.0.0.1:${await freePort()}`;
  const join = { name: 'bundled', dataDir: 'member', listen, members: [listen], founders: 1, server: { metrics: { port: 0 } } };
  for (const where of ['file:coordination', { join }]) {
    const coordinator = await openCoordinator(where);
    assert.equal(await coordinator.locks.request('a', () => 'held'), 'held');
    await new Promise((resolve) => coordinator.job('tick', '* * * * * *', resolve));
    await coordinator.close();
  }
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  await once(server.close(), 'close');
  return port;
}
