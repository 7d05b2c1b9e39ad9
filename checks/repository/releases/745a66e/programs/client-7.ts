import { Ensemble } from 'quorate';

const ensemble = await Ensemble.start();
const client = await ensemble.connect();
const { leaseSignal } = client;
console.log(leaseSignal.aborted); // → false
ensemble.expireSession(client);
for await (const state of client.states) if (state === 'EXPIRED') console.log(leaseSignal.aborted); // → true
const next = await ensemble.connect();
console.log(next.leaseSignal.aborted); // → false
await ensemble.close();

export {};
