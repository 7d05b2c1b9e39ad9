import { Ensemble, Voting } from 'quorate';

const ensemble = await Ensemble.start();
const client = await ensemble.connect();

const voting = new Voting(client, '/votings/rebalance-7');
await voting.open(['a', 'b', 'c']);
await Promise.all([voting.vote('a', 'yes'), voting.vote('b', 'yes')]);
const { choice } = await voting.outcome({ closeAfterMs: 5_000 });
console.log(choice); // → yes
await ensemble.close();

export {};
