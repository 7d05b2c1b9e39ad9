import { Barrier, DoubleBarrier, Ensemble } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const [one, two] = [await ensemble.connect(), await ensemble.connect()];

const barrier = new Barrier(one, '/maintenance');
await barrier.set();
const waiting = new Barrier(two, '/maintenance').wait({ timeoutMs: 5_000 });
await barrier.remove();
await waiting;

const members = [one, two].map((client) => new DoubleBarrier(client, '/jobs/17', { members: 2 }));
await Promise.all(members.map((member) => member.enter()));
console.log('both are inside'); // → both are inside
await Promise.all(members.map((member) => member.leave()));

for (const client of [one, two]) await client.close();
await ensemble.close();

export {};
