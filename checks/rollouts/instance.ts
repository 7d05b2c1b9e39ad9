/**
 * One instance of a service with the default options: `instance DATA-DIR LISTEN DNS-FILE`. It
 * writes without a break, and reports each acknowledged write to its parent.
 */
import { readFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { joinEnsemble } from '@quorate/node';
import { isZooKeeperError } from '@quorate/protocol';

export type Report = 'ready' | { readonly acknowledged: string } | { readonly stored: readonly string[] };

const WRITE_EVERY_MS = 50;

const [dataDir = '', listen = '', dnsFile = ''] = process.argv.slice(2);
const report = (message: Report): void => void process.send?.(message);
process.on('disconnect', () => process.exit(1));

const joined = await joinEnsemble({
  ...{ name: 'shop', dataDir, listen, members: 'shop-peers', secret: 'not a secret, but long enough for one' },
  resolve: async () => JSON.parse(await readFile(dnsFile, 'utf8')),
});
let { client } = joined;
report('ready');
process.on('message', (question) => void (question === 'ready?' ? joined.member.ready().then(() => report('ready')) : reportStored()));

async function reportStored(): Promise<void> {
  await client.sync('/');
  report({ stored: (await client.getChildren('/')).children });
}

for (let count = 0; ; count++, await pause(WRITE_EVERY_MS)) {
  const name = `${process.pid}-${count}`;
  try {
    if (client.state === 'EXPIRED') client = await joined.member.connect();
    await client.create(`/${name}`);
    report({ acknowledged: name });
  } catch (error) {
    // A graceful stop closes the client.
    if (!isZooKeeperError(error) && client.state !== 'CLOSED') throw error;
  }
}
