// Runs the presence service on three servers, in virtual time. The leader crashes, and the users
// stay online. Then one user falls silent, and a watch tells of the expiry.
import assert from 'node:assert/strict';
import { VirtualClock } from 'quorate/ports';
import { MemoryNetwork, MemoryStorage } from 'quorate/zab';
import { PresenceServer } from './server.mjs';

const clock = new VirtualClock();
const network = new MemoryNetwork({ clock });
const config = { version: 0, voters: [1, 2, 3] };
const servers = config.voters.map((sid) => {
  const storage = new MemoryStorage({ clock });
  return new PresenceServer({ sid, config, clock, storage, founding: { id: 'presence' }, transport: network.transport(sid) });
});
clock.advance(1_000); // an election

const leader = servers.find(({ replica }) => replica.isServingLeader);
const follower = servers.find((server) => server !== leader);
assert(leader !== undefined && follower !== undefined);

/** @param {string} news */
const say = (news) => console.log(`${(clock.now() / 1_000).toFixed(1).padStart(4)} s  ${news}`);

/**
 * Lets each user ping the follower once a second, or join if it has no session.
 *
 * @param {readonly string[]} users
 * @param {number} seconds
 */
const run = (users, seconds) => {
  for (let second = 0; second < seconds; second++) {
    for (const name of users) {
      const session = follower.online().get(name);
      if (session === undefined) follower.join(name);
      else follower.ping(session);
    }
    clock.advance(1_000);
  }
};

/** @type {string[]} */
const seen = [];
// A watch fires once, so the watcher sets it again with each read.
const watcher = () => {
  seen.push([...follower.online(watcher).keys()].join(', ') || 'nobody');
  say(`online: ${seen.at(-1)}`);
};
watcher();

run(['ann', 'bob'], 10);
say(`the leader, server ${leader.replica.sid}, crashes`);
leader.stop();
run(['ann', 'bob'], 10);
say('bob falls silent');
run(['ann'], 10);

assert.deepEqual(seen, ['nobody', 'ann', 'ann, bob', 'ann']);
for (const server of servers) server.stop();
