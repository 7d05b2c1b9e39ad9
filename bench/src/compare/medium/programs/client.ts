/** A client on TCP or on NATS. After its `Opening`, it answers each order with a rate. */
import { once } from 'node:events';
import { connect } from '@quorate/node';
import { Client, mediumConnector } from 'quorate';
import { rateOfCallers } from '../../rate-of-callers.js';
import { type CallsOrder, mediumAt, type Opening } from '../network.js';

const DATA = new Uint8Array(100);

process.on('disconnect', () => process.exit());
const [{ place, broker }] = (await once(process, 'message')) as [Opening];
const client =
  broker === undefined
    ? await connect(`127.0.0.1:${place.port}`)
    : await Client.connect({ connector: mediumConnector({ medium: await mediumAt(broker), servers: [place.sid] }) });
const { path } = await client.create('/bench', DATA);
const calls = { setData: () => client.setData(path, DATA), getData: () => client.getData(path) };

process.on('message', ({ call, outstanding, timeMs }: CallsOrder) => {
  const callers = Array.from({ length: outstanding }, () => calls[call]);
  void rateOfCallers(callers, timeMs).then((rate) => process.send?.(rate));
});
process.send?.('connected');
