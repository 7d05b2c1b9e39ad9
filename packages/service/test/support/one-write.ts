/** A program that creates a store in a directory, and prints how that has ended. */
import { joinEnsemble } from '@quorate/embedded';
import { startServer } from '@quorate/system';
import { openCoordinator } from '../../src/index.js';

const [place, dataDir = '', port] = process.argv.slice(2);
const listen = `127.0.0.1:${port}`;
const logger = { info() {}, warn() {}, error() {} };
const join = { name: 'shop', dataDir, listen, members: [listen], founders: 1, logger };
const KERBEROS = { peerSasl: { accept: { mechanism: 'GSSAPI' }, required: false } } as const;

async function open(): Promise<{ close(): Promise<unknown> }> {
  if (place === 'server') {
    const server = await startServer({ dataDir, createDataDir: true, autocreate: true, client: { port: 0 }, logger });
    await server.ready();
    return server;
  }
  if (place === 'joinEnsemble') return (await joinEnsemble(join)).member;
  return openCoordinator(place === 'file' ? `file:${dataDir}` : { join: { ...join, server: place === 'kerberos' ? KERBEROS : {} } }, {
    logger,
  });
}

try {
  await (await open()).close();
  console.log('written');
} catch (error) {
  console.log(String(error));
}
