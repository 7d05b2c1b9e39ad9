/** One instance of a shop. The first one takes the lock `invoices` and never gives it back. */
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { defineMachine } from '@quorate/machine';
import { openCoordinator } from '@quorate/service';

const [, , hosts = '', name = ''] = process.argv;
// The screenshots show the names of the hosts.
os.hostname = () => name;
syncBuiltinESMExports();

const never = (): Promise<void> => new Promise(() => {});
const stock = defineMachine({ name: 'stock', initial: () => ({ sold: 0 }), commands: { sell: (state) => ++state.sold } });
const coordinator = await openCoordinator(hosts, { sessionTimeoutMs: 30_000, logger: { info() {}, warn() {}, error() {} } });
coordinator.job('nightly report', '0 3 1 1 *', () => {}, { timeZone: 'Europe/Berlin' });
coordinator.job('exchange rates', '*/2 * * * * *', () => Promise.reject(new Error('the bank answers <b>503</b>')));
await coordinator.value(
  'banner',
  { '~standard': { version: 1, vendor: 'shop', validate: (value) => ({ value }) } },
  { initial: '<img src=x> sale' },
);
coordinator.lead('mailer', never);
await (await coordinator.machine(stock)).submit('sell', undefined);
void coordinator.locks.request('prices', { mode: 'shared' }, never);
process.on('message', () => void coordinator.locks.request('invoices', never));
process.on('disconnect', () => process.exit());
process.send?.('ready');
