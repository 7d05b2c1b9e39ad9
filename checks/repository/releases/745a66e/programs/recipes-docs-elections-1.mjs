import { Ensemble, LeaderSelector } from 'quorate';

const ensemble = await Ensemble.start();
const client = await ensemble.connect();
const work = async ({ signal, fencingToken }) => console.log(signal.aborted, typeof fencingToken); // → false number

const selector = new LeaderSelector(client, '/election', work, { requeue: false }).start();
await selector.ended();
await ensemble.close();

export {};
