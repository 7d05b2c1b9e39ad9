import { SessionTracker, WatchTable } from '@quorate/session';

const sessions = new SessionTracker(1_000); // the tick, in milliseconds
sessions.open(7n, 4_000, 0); // the id, the timeout, the time
sessions.touch(7n, 2_000); // its last heartbeat

const watches = new WatchTable();
watches.add('data', '/leader', 'ann');

for (let now = 3_000; sessions.size > 0; now += 1_000) {
  sessions.look(now);
  for (const id of sessions.expired(now)) {
    console.log(`session ${id} expired at ${now}`); // → session 7 expired at 7000
    sessions.close(id);
    for (const { watchers } of watches.trigger('deleted', '/leader')) {
      console.log('tell', watchers.join()); // → tell ann
    }
  }
}

export {};
