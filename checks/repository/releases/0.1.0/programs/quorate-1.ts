import { Ensemble } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const client = await ensemble.connect();
await client.create('/greeting', 'hello');

ensemble.crash(ensemble.leader as number);
await ensemble.ready();
const { data } = await client.getData('/greeting');
console.log(new TextDecoder().decode(data)); // → hello

await client.close();
await ensemble.close();

export {};
