/** One instance of a shop. The first one takes the lock `invoices` and never gives it back. */
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { defineMachine } from '@quorate/machine';
import { openCoordinator } from '@quorate/service';
import { ANYTHING } from './anything.ts';

const [, , hosts = '', name = ''] = process.argv;
// The screenshots show the names of the hosts.
os.hostname = () => name;
syncBuiltinESMExports();

const never = (): Promise<void> => new Promise(() => {});
const stock = defineMachine({ name: 'stock', initial: () => ({ sold: 0 }), commands: { sell: (state) => ++state.sold } });
const coordinator = await openCoordinator(hosts, { sessionTimeoutMs: 30_000, logger: { info() {}, warn() {}, error() {} } });
coordinator.job('nightly report', '0 3 1 1 *', () => {}, { timeZone: 'Europe/Berlin' });
coordinator.job('exchange rates', '*/2 * * * * *', () => Promise.reject(new Error('the bank answers <b>503</b>')));
await coordinator.value('banner', ANYTHING, { initial: '<img src=x> sale' });
coordinator.job('backup', { everyMs: 86_400_000 }, () => {});
const mails = await coordinator.queue('mails', ANYTHING);
mails.work(({ id }) => (id.startsWith('bounce') ? Promise.reject(new Error('the server answers <b>550</b>')) : never()), { attempts: 1 });
for (const number of [1, 2, 3]) await mails.add({ to: 'ann@example.com', subject: '<img src=x> sale' }, { id: `bounce/${number}` });
for (const number of [1, 2]) await mails.add({ to: 'bob@example.com' }, { id: `welcome/${number}`, key: 'bob' });
void coordinator.limiter('payments', { atOnce: 2, rate: { count: 20, perMs: 1_000 } }).run(never, { key: '<img src=x> tenant' });
coordinator.lead('mailer', never);
coordinator.partitions('orders', 6, () => {}, { data: name, rebalanceDelayMs: 0 });
await (await coordinator.machine(stock)).submit('sell', undefined);
void coordinator.locks.request('prices', { mode: 'shared' }, never);
process.on('message', () => void coordinator.locks.request('invoices', never));
process.on('disconnect', () => process.exit());
process.send?.('ready');
