/** Restarts servers whose application writes to SQLite. Each payload must count exactly once. */
import assert from 'node:assert/strict';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { VirtualClock } from 'quorate/ports';
import { MemoryNetwork, MemoryStorage, Replica } from 'quorate/zab';

const { scoresIn } = await import(process.argv[2]);
const folder = mkdtempSync('scores-');
const clock = new VirtualClock();
const network = new MemoryNetwork({ clock });
const config = { version: 0, voters: [1, 2, 3] };
const servers = config.voters.map((sid) => ({
  sid,
  file: `${folder}/${sid}`,
  storage: new MemoryStorage({ clock }).format({ ensembleId: 'scores' }),
}));
let proposed = 0;

function start(server) {
  const { sid, file, storage } = server;
  server.db = new DatabaseSync(file);
  server.db.exec('PRAGMA synchronous = OFF');
  server.replica = new Replica({
    sid,
    config,
    clock,
    storage,
    transport: network.transport(sid),
    application: scoresIn(server.db),
    snapshotEvery: 20,
    onFailure: (error) => (server.failure = error),
  });
  server.replica.start();
}

function stop({ replica, db }) {
  replica.stop();
  db.close();
}

function write(count) {
  clock.advance(30_000);
  const leader = servers.find(({ replica }) => replica.isServingLeader).replica;
  for (let i = 0; i < count; i++, proposed++) leader.propose(Buffer.from('ann'));
  clock.advance(1_000);
}

const pointsIn = (db) => db.prepare('SELECT points FROM scores').get().points;

/** Each fault leaves its server stopped. */
const FAULTS = {
  'a restart': stop,
  'a long absence'(server) {
    stop(server);
    for (let i = 0; i < 10; i++) write(100);
  },
  'a lost database'(server) {
    stop(server);
    rmSync(server.file);
  },
  'an outdated database'(server) {
    copyFileSync(server.file, `${folder}/old`);
    write(5);
    stop(server);
    copyFileSync(`${folder}/old`, server.file);
  },
  'an error within a transaction'(server) {
    server.db.exec("CREATE TEMP TRIGGER fails BEFORE UPDATE ON applied BEGIN SELECT RAISE(FAIL, 'no room'); END");
    write(2);
    assert.match(String(server.failure), /no room/);
    stop(server);
  },
};

for (const server of servers) start(server);
write(3);
for (const [name, inject] of Object.entries(FAULTS)) {
  for (const server of servers) {
    inject(server);
    start(server);
    write(3);
    for (const { sid, db } of servers) assert.equal(pointsIn(db), proposed, `server ${sid} is wrong after ${name} of ${server.sid}`);
  }
}

const db = new DatabaseSync(':memory:');
const application = scoresIn(db);
const ann = Buffer.from('ann');
application.restore(scoresIn(servers[0].db).snapshot(), 1);
const { zxid } = servers[0].db.prepare('SELECT zxid FROM applied').get();
application.deliver({ zxid: zxid - 2, payloads: [ann] });
application.deliver({ zxid: zxid - 1, payloads: [ann, ann, ann] });
assert.equal(pointsIn(db), proposed + 1, 'after a snapshot from within a replay, only the new part of a run counts');
