import { Ensemble, Lock } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const client = await ensemble.connect();
const lock = new Lock(client, '/locks/billing');

await lock.run(async ({ signal, fencingToken }) => {
  console.log(signal.aborted, fencingToken > 0); // → false true
});

await client.close();
await ensemble.close();

export {};
