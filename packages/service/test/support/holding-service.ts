/** Holds a lock for ever. Its arguments are the directory and the session timeout. */
import { openCoordinator } from '@quorate/service';

const [directory, sessionTimeoutMs] = process.argv.slice(2);
const logger = { info() {}, warn() {}, error() {} };
const { locks } = await openCoordinator(`file:${directory}`, { sessionTimeoutMs: Number(sessionTimeoutMs), logger });
await locks.request('a', () => new Promise(() => console.log('holds')));
