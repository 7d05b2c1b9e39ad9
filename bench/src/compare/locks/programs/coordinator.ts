/** The callers of `coordinator.locks`. */
import { openCoordinator } from '@quorate/service';
import { runCallers } from '../callers.js';

await runCallers(async ({ ports }, index) => {
  const { locks } = await openCoordinator(`127.0.0.1:${ports[index]}`);
  return (name, task) => locks.request(name, task);
});
