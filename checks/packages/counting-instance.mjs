/**
 * Counts under a lock of `file:`: once at its start, and once when its input has ended. If it is
 * given the pid of the host, it kills that just before the second count.
 */
import { once } from 'node:events';
import { openCoordinator } from 'quorate/service';

const anything = /** @type {const} */ ({ version: 1, vendor: 'check', validate: (/** @type {any} */ value) => ({ value }) });
// With such a session, no timer of the client ends a stuck connection while the check waits.
const coordinator = await openCoordinator('file:./coordination', { sessionTimeoutMs: 300_000 });
const counter = await coordinator.value('counter', { '~standard': anything }, { initial: 0 });

await count();
await once(process.stdin.resume(), 'end');
if (process.argv[2] !== undefined) killUnnoticed(Number(process.argv[2]));
await count();
await coordinator.close();

async function count() {
  console.log(`count ${await coordinator.locks.request('counter', () => counter.update((n) => n + 1))}`);
}

/**
 * Holds the event loop until the process is gone, so that the next request goes to a closed socket.
 *
 * @param {number} pid
 */
function killUnnoticed(pid) {
  try {
    process.kill(pid, 'SIGKILL');
    for (;;) process.kill(pid, 0);
  } catch {}
}
