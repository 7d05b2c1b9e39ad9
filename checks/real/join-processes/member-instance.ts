/**
 * One instance of a service that uses `joinEnsemble`. It writes without a break, and reports each
 * acknowledged write to its parent.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { joinEnsemble } from '@quorate/node';
import { isZooKeeperError } from '@quorate/protocol';
import { joinOptions } from './instance-options.ts';

export type Report = { readonly acknowledged: string } | { readonly stored: readonly string[] };

const WRITE_EVERY_MS = 50;

const report = (message: Report | 'ready'): void => void process.send?.(message);
process.on('disconnect', () => process.exit(1));

const joined = await joinEnsemble(joinOptions(process.argv.slice(2)));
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
