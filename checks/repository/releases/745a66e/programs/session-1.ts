import { SessionTracker, WatchTable } from '@quorate/session';

const sessions = new SessionTracker(1_000);
sessions.open(7n, 4_000, 0);
console.log(sessions.expired(4_000).length, sessions.expired(5_000).length); // → 0 1

const watches = new WatchTable();
watches.add('data', '/config', 'ann');
watches.add('child', '/', 'bob');
for (const { watchers, path } of watches.trigger('deleted', '/config')) console.log(watchers, path);
// → [ 'ann' ] /config
// → [ 'bob' ] /
console.log(watches.trigger('created', '/config').length); // → 0

export {};
