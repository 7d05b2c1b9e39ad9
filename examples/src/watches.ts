/** A reader follows a znode with watches, even when its server crashes. */
import { type Client, Ensemble } from 'quorate';

const ensemble = await Ensemble.start({ servers: 3 });
const leader = await ensemble.ready();
const follower = leader === 1 ? 2 : 1;
const writer = await ensemble.connect({ server: leader });
const reader = await ensemble.connect({ server: follower });

/** Reads a znode now and after every change. A watch fires once, so each read sets a new one. */
async function follow(client: Client, path: string, onValue: (value: string) => void): Promise<void> {
  const read = async (): Promise<void> => {
    const { data } = await client.getData(path, { watch: () => void read() });
    onValue(new TextDecoder().decode(data));
  };
  await read();
}

await writer.create('/colour', 'red');
await reader.sync('/colour');
const values: string[] = [];
let changed = () => {};
await follow(reader, '/colour', (value) => {
  values.push(value);
  changed();
});
const until = (value: string) =>
  new Promise<void>((resolve) => {
    changed = () => values.includes(value) && resolve();
    changed();
  });

await writer.setData('/colour', 'green');
await until('green');

// Crash the reader's server. The client moves to another server and restores its watches.
ensemble.crash(follower);
await writer.setData('/colour', 'blue');
await until('blue');
console.log(`the reader saw ${values.join(', ')}`);

await ensemble.close();
