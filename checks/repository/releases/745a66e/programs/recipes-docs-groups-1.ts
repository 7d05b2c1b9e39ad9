import { byKey, Discovery, Ensemble, Membership, Partitioner } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const client = await ensemble.connect();

const group = new Membership(client, '/workers');
const me = await group.join('worker-7', { data: 'rack 2' });
const view = await group.view();
console.log(view.members.map(({ id }) => id)); // → [ 'worker-7' ]

const discovery = new Discovery(client, '/services');
await discovery.register('mail', { id: 'mail-1', data: { port: 25 } });
const mail = await discovery.view<{ port: number }>('mail', { balancer: byKey() });
console.log(await mail.use(({ data }) => data.port, { key: 'user-17', tries: 3 })); // → 25

const stop = new AbortController();
const partitioner = new Partitioner(client, '/orders', {
  id: 'worker-7',
  partitions: ['p0'],
  async work({ partition, signal }) {
    console.log(partition, signal.aborted); // → p0 false
    stop.abort();
  },
});
await partitioner.run({ signal: stop.signal });

await me.release();
await client.close();
await ensemble.close();

export {};
