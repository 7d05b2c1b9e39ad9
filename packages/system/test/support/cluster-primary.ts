/** Two node:cluster workers compete for one port and one directory. Prints their results. */
import cluster from 'node:cluster';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { listenAt } from '../../src/net/listen-port.ts';
import { FileDisk } from '../../src/store/file-disk.ts';

const [port, directory] = process.argv.slice(2) as [string, string];

/** Resolves with `yes`, or with the code of the error. */
async function said(attempt: Promise<unknown>): Promise<string> {
  return attempt.then(
    () => 'yes',
    (error: { code: string }) => error.code,
  );
}

if (cluster.isPrimary) {
  const answers: unknown[] = [];
  for (let n = 0; n < 2; n++) answers.push((await once(cluster.fork(), 'message'))[0]);
  console.log(JSON.stringify(answers));
  for (const worker of Object.values(cluster.workers ?? {})) worker?.process.kill('SIGKILL');
} else {
  const disk = FileDisk.open(directory);
  const locked = new Promise<void>((done, fail) => disk.lock((error) => (error === undefined ? done() : fail(error))));
  process.send?.({ port: await said(listenAt(createServer(), '127.0.0.1', Number(port))), directory: await said(locked) });
}
