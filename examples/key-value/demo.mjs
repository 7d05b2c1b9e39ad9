// Runs three servers under load, kills them and changes the members. It fails if an acknowledged
// write is lost, or if a read misses a write that was acknowledged before it.
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Cluster, pick } from './cluster.mjs';

const CLIENTS = 8;
const PAUSE_MS_MAX = 100;

const { values: flags } = parseArgs({ options: { kills: { type: 'string', default: '20' }, changes: { type: 'string', default: '5' } } });
const [kills, changes] = [Number(flags.kills), Number(flags.changes)];

let voters = [1, 2, 3];
let lastSid = 3;
const cluster = await Cluster.create(lastSid + changes);
await Promise.all(voters.map((sid) => cluster.start(sid, voters)));
console.log(`Three servers run at ${voters.map((sid) => cluster.addressOf(sid)).join(', ')}`);

const counts = { kills: 0, changes: 0, writes: 0, stale: 0, lost: 0 };
const load = new AbortController();
const clients = Array.from({ length: CLIENTS }, (_, client) => runClient(client));
while (counts.kills < kills || counts.changes < changes) {
  await sleep(300);
  const isChangeDue = counts.changes < changes && counts.kills * changes >= (counts.changes + 0.5) * kills;
  await (isChangeDue ? changeMembers() : killOne());
}
load.abort();
const written = await Promise.all(clients);

console.log('All servers are killed and restarted. Each must still have every key');
await Promise.all(voters.map((sid) => cluster.kill(sid)));
await Promise.all(voters.map((sid) => cluster.start(sid, voters)));
await Promise.all(voters.flatMap((sid) => written.map((paths) => countLost(sid, paths))));
await Promise.all(voters.map((sid) => cluster.kill(sid)));

console.log(`${counts.kills} kills, ${counts.changes} changes, ${counts.writes} writes: ${counts.lost} lost, ${counts.stale} stale reads`);
process.exitCode = counts.lost + counts.stale === 0 ? 0 : 1;

/**
 * Writes each key at any server, and then reads it at any server. Returns the paths.
 *
 * @param {number} client
 */
async function runClient(client) {
  /** @type {string[]} */
  const paths = [];
  while (!load.signal.aborted) {
    const path = `/keys/${client}-${paths.length}`;
    await cluster.call('PUT', path, { body: path });
    paths.push(path);
    counts.writes++;
    if ((await cluster.call('GET', path)) !== path) counts.stale++;
    await sleep(Math.random() * PAUSE_MS_MAX);
  }
  return paths;
}

/** Kills and restarts a server. Every second time, that is the leader. */
async function killOne() {
  const leader = await findLeader();
  const sid = counts.kills++ % 2 === 0 ? leader : pick(voters);
  console.log(`Server ${sid}${sid === leader ? ', the leader,' : ''} is killed and restarted`);
  await cluster.kill(sid);
  await cluster.start(sid, voters);
}

/** Adds a fourth voter, or removes the leader from four. */
async function changeMembers() {
  if (counts.changes++ % 2 === 0) {
    const sid = ++lastSid;
    await cluster.start(sid, voters);
    await cluster.call('PUT', `/members/${sid}`, { body: cluster.addressOf(sid) });
    voters = [...voters, sid];
  } else {
    const sid = await findLeader();
    await cluster.call('DELETE', `/members/${sid}`);
    await cluster.kill(sid);
    voters = voters.filter((voter) => voter !== sid);
  }
  console.log(`The voters are now ${voters.join(', ')}`);
}

/** Returns the leader, or any voter during an election. */
async function findLeader() {
  const { leader } = JSON.parse(await cluster.call('GET', '/status'));
  return voters.find((sid) => sid === leader) ?? pick(voters);
}

/**
 * @param {number} sid
 * @param {readonly string[]} paths
 */
async function countLost(sid, paths) {
  for (const path of paths) if ((await cluster.call('GET', path, { sid })) !== path) counts.lost++;
}
