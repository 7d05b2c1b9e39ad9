import { SessionTable, SessionTracker } from 'quorate/session';

const table = new SessionTable();
table.add(7n, 4_000); // a committed createSession

const electedAtMs = 60_000;
const tracker = new SessionTracker(1_000);
for (const [id, timeoutMs] of table.entries()) tracker.open(id, timeoutMs, electedAtMs);
console.log(tracker.expired(64_000), tracker.expired(65_000)); // → [] [ 7n ]

export {};
