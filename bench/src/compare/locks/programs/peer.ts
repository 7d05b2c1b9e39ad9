/** The callers of another library, with its defaults. The arguments are its name and its folder. */
import { createRequire } from 'node:module';
import { type Open, runCallers } from '../callers.js';

const [library, folder] = process.argv.slice(2) as [string, string];
const requirePeer = createRequire(folder);

const libraries: Readonly<Record<string, Open>> = {
  async redlock({ ports }) {
    const clients = ports.map(connectToRedis);
    const { RedlockMutex } = requirePeer('redis-semaphore');
    return (name, task) => withMutex(new RedlockMutex(clients, name), task);
  },

  async redis({ ports }) {
    const [client] = ports.map(connectToRedis);
    const { Mutex } = requirePeer('redis-semaphore');
    return (name, task) => withMutex(new Mutex(client, name), task);
  },

  async etcd({ ports }, index) {
    const { Etcd3 } = requirePeer('etcd3');
    const client = new Etcd3({ hosts: `127.0.0.1:${ports[index]}` });
    return (name, task) => client.lock(name).do(task);
  },

  async lockfile(opening) {
    const { lock } = requirePeer('proper-lockfile');
    return async (name, task) => {
      const release = await lock(`${opening.folder}/${name}`, { realpath: false });
      await task();
      await release();
    };
  },
};

function connectToRedis(port: number): unknown {
  const Redis = requirePeer('ioredis');
  return new Redis(port, '127.0.0.1');
}

async function withMutex(mutex: { acquire(): Promise<void>; release(): Promise<void> }, task: () => Promise<void>): Promise<void> {
  await mutex.acquire();
  await task();
  await mutex.release();
}

await runCallers(libraries[library] as Open);
