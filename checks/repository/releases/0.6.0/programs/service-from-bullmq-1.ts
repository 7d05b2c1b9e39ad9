import { setTimeout } from 'node:timers/promises';
import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator('memory');
const results = new Map(); // a table of your database
const reports = await coordinator.queue('reports');
reports.work(({ id, data }) => {
  results.set(id, `/reports/${data}.csv`);
});

const { id } = await reports.add(2026);

// Ask the queue first: a task is gone only after it has stored its result.
const poll = async () => (await reports.find(id))?.state ?? results.get(id);
while (['waiting', 'running', 'deferred'].includes(await poll())) await setTimeout(100);
console.log(await poll()); // → /reports/2026.csv
await coordinator.close();

export {};
