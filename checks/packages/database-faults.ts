/** Restarts servers whose application writes to SQLite. Each payload must count exactly once. */
import assert from 'node:assert/strict';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { VirtualClock } from 'quorate/ports';
import { type Application, MemoryNetwork, MemoryStorage, Replica, type Zxid } from 'quorate/zab';

interface Server {
  readonly sid: number;
  readonly file: string;
  readonly storage: MemoryStorage;
  readonly db: DatabaseSync;
  readonly replica: Replica;
}

const { scoresIn }: { scoresIn: (db: DatabaseSync) => Application } = await import(String(process.argv[2]));
const folder = mkdtempSync('scores-');
const clock = new VirtualClock();
const network = new MemoryNetwork({ clock });
const config = { version: 0, voters: [1, 2, 3] };
const failures: Error[] = [];
const servers = config.voters.map((sid) => start(sid, new MemoryStorage({ clock }).format({ ensembleId: 'scores' })));
let proposed = 0;

function start(sid: number, storage: MemoryStorage): Server {
  const file = `${folder}/${sid}`;
  const db = new DatabaseSync(file);
  db.exec('PRAGMA synchronous = OFF');
  const replica = new Replica({
    sid,
    config,
    clock,
    storage,
    transport: network.transport(sid),
    application: scoresIn(db),
    snapshotEvery: 20,
    onFailure: (error) => failures.push(error),
  });
  replica.start();
  return { sid, file, storage, db, replica };
}

function stop({ replica, db }: Server): void {
  replica.stop();
  db.close();
}

function write(count: number): void {
  clock.advance(30_000);
  const leader = servers.find(({ replica }) => replica.isServingLeader)?.replica ?? assert.fail('no server leads');
  for (let i = 0; i < count; i++, proposed++) leader.propose(Buffer.from('ann'));
  clock.advance(1_000);
}

const pointsIn = (db: DatabaseSync) => db.prepare('SELECT points FROM scores').get()?.['points'];

/** Each fault leaves its server stopped. */
const FAULTS: Record<string, (server: Server) => void> = {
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
    assert.match(String(failures.pop()), /no room/);
    stop(server);
  },
};

write(3);
for (const [name, inject] of Object.entries(FAULTS)) {
  for (const server of servers) {
    inject(server);
    servers[server.sid - 1] = start(server.sid, server.storage);
    write(3);
    for (const { sid, db } of servers) assert.equal(pointsIn(db), proposed, `server ${sid} is wrong after ${name} of ${server.sid}`);
  }
}

const { db: ahead } = servers[0] as Server;
const db = new DatabaseSync(':memory:');
const application = scoresIn(db);
const ann = Buffer.from('ann');
application.restore([...scoresIn(ahead).snapshot()], 1 as Zxid);
const zxid = Number(ahead.prepare('SELECT zxid FROM applied').get()?.['zxid']);
application.deliver({ zxid: (zxid - 2) as Zxid, payloads: [ann] });
application.deliver({ zxid: (zxid - 1) as Zxid, payloads: [ann, ann, ann] });
assert.equal(pointsIn(db), proposed + 1, 'after a snapshot from within a replay, only the new part of a run counts');
