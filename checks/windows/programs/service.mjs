// An instance that adds tasks, runs them and takes turns at a lock. It prints each step.
import { writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { openCoordinator } from 'quorate/service';

const [name, where = ''] = process.argv.slice(2);
const print = (/** @type {string} */ text) => void writeSync(1, `${name} ${text}\n`);
const log = (/** @type {unknown} */ _fields, /** @type {string} */ message) => print(`logs ${message}`);
const onError = (/** @type {Error} */ error) => print(`meets ${error.message}`);

const coordinator = await openCoordinator(JSON.parse(where), { logger: { info: log, warn: log, error: log } });
const tasks = await coordinator.queue('tasks');
tasks.work(({ data }) => print(`ran ${data}`), { concurrency: 4 });

for (let round = 0; ; round++) {
  const task = `${name}/${round}`;
  await tasks.add(task).then(() => print(`added ${task}`), onError);
  await coordinator.locks
    .request('turn', async ({ fencingToken, signal }) => {
      print(`enters ${fencingToken}`);
      await sleep(20);
      if (!signal.aborted) print(`leaves ${fencingToken}`);
    })
    .catch(onError);
}
