import { openEnsemble } from 'quorate/node';

// Or 'file:/var/lib/shop', or '127.0.0.1:2181/app' for Quorate or Apache ZooKeeper.
const place = await openEnsemble('memory:3/app');
const client = await place.connect();
await client.create('/config', 'dark');
console.log(client.chroot, (await client.getChildren('/')).children.join()); // → /app config
await place.close();

export {};
