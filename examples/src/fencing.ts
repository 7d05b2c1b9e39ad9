/**
 * Shows what happens if a lock holder pauses for longer than its session timeout and then resumes.
 *
 * The holder is a child process. SIGSTOP pauses it, as a long garbage collection or a suspended
 * machine would. Afterwards its signal says that the lock is lost. Even if it ignores the signal,
 * the data is safe: the store rejects any fencing token lower than the highest that it has seen.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { Client, Ensemble, Lock } from 'quorate';
import { listen, tcpConnector } from 'quorate/node';

const SESSION_TIMEOUT_MS = 600;

/** The protected resource. Each write carries the fencing token of the writer's lock. */
class Store {
  value = '';
  #greatest = 0;

  write(value: string, token: number): boolean {
    if (token < this.#greatest) return false;
    this.#greatest = token;
    this.value = value;
    return true;
  }
}

/** A write from the holder. `isSafe` is true if the holder believes that it still has the lock. */
interface Write {
  readonly token: number;
  readonly isSafe: boolean;
}

async function hold(hosts: string): Promise<void> {
  const client = await Client.connect({ connector: tcpConnector(hosts), sessionTimeoutMs: SESSION_TIMEOUT_MS });
  const held = await new Lock(client, '/locks/store').acquire();
  // A careful program would stop once `held.signal.aborted` is true. This one writes anyway.
  setInterval(() => process.send?.({ token: held.fencingToken, isSafe: !held.signal.aborted } satisfies Write), 20);
}

async function main(): Promise<void> {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const listener = await listen(ensemble, { port: 0, host: '127.0.0.1' });
  const child: ChildProcess = fork(fileURLToPath(import.meta.url), ['hold', `127.0.0.1:${listener.port}`]);
  try {
    await pauseAndResumeHolder(ensemble, child);
  } finally {
    child.kill('SIGKILL');
    await listener.close();
  }
}

async function pauseAndResumeHolder(ensemble: Ensemble, child: ChildProcess): Promise<void> {
  const store = new Store();
  const [first] = (await once(child, 'message')) as [Write];
  console.log(
    `the holder writes: ${store.write('the first holder', first.token) ? 'done' : 'refused'}; it is ${first.isSafe ? 'safe' : 'not safe'}`,
  );

  child.kill('SIGSTOP');
  console.log('the holder is paused');
  const client = await ensemble.connect();
  const held = await new Lock(client, '/locks/store').acquire();
  console.log(`another client takes the lock and writes: ${store.write('the next holder', held.fencingToken) ? 'done' : 'refused'}`);

  // Skip the writes that the holder sent before the pause.
  const late = new Promise<Write>((resolve) => child.on('message', (write: Write) => !write.isSafe && resolve(write)));
  child.kill('SIGCONT');
  const write = await late;
  const isDone = store.write('the stale holder', write.token);
  console.log(`the holder resumes, sees that it has lost the lock, and writes anyway: ${isDone ? 'done' : 'refused'}`);
  console.log(`the store has the value of ${store.value}`);
  if (isDone) process.exitCode = 1;
  await client.close();
}

const [command, hosts = ''] = process.argv.slice(2);
await (command === 'hold' ? hold(hosts) : main());
