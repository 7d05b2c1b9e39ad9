import { AckQueue, Ensemble, Queue } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const client = await ensemble.connect();

const mail = new Queue(client, '/queues/mail');
await mail.put('to: somebody');
console.log(new TextDecoder().decode(await mail.take({ timeoutMs: 5_000 }))); // → to: somebody

const jobs = new AckQueue(client, '/queues/jobs');
await jobs.put('resize 17');
const delivery = await jobs.take();
console.log(new TextDecoder().decode(delivery.data), delivery.attempt); // → resize 17 1
await delivery.ack([{ op: 'create', path: '/resized-17' }]);
console.log(await jobs.size()); // → 0

await client.close();
await ensemble.close();

export {};
