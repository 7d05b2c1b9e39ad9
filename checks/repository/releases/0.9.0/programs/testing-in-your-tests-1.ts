import { Ensemble } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const client = await ensemble.connect();
await client.create('/config', 'v0');

const old = ensemble.crash();
console.log((await ensemble.ready({ leaderNot: old })) !== old); // → true

ensemble.wipe(old);
ensemble.restart(old);
await ensemble.ready({ server: old });
const reader = await ensemble.connect({ server: old });
await reader.sync();
console.log(String((await reader.getData('/config')).data)); // → v0
await ensemble.close();
