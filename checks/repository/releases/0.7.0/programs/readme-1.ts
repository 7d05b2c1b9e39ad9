import { CreateMode, Ensemble } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const [ann, bob] = await Promise.all([ensemble.connect(), ensemble.connect()]);
await ann.create('/ann', 'online', { mode: CreateMode.EPHEMERAL });
await bob.sync(); // Bob's server catches up
await bob.exists('/ann', { watch: ({ type, path }) => console.log(type, path) });

ensemble.crash(); // the leader; the others elect a new one
console.log(String((await ann.getData('/ann')).data)); // → online
await ann.close(); // the znode ends with her session
await bob.sync(); // → NODE_DELETED /ann
await ensemble.close();

export {};
