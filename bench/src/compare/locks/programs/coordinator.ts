/** The callers of `coordinator.locks`. */
import { openCoordinator } from '@quorate/service';
import { runCallers } from '../callers.js';

await runCallers(async ({ ports, folder }) => {
  const { locks } = await openCoordinator(ports.map((port) => `127.0.0.1:${port}`).join() || `file:${folder}`);
  return (name, task) => locks.request(name, task);
});
