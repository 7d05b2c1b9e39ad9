import { VirtualClock } from '@quorate/ports';
import { MemoryNetwork, MemoryStorage, Replica } from '@quorate/zab';

const clock = new VirtualClock();
const network = new MemoryNetwork({ clock });
const config = { version: 0, voters: [1, 2, 3] };
const sums = new Map();
const replicas = config.voters.map((sid) => {
  const application = {
    deliver: ({ payloads }) => payloads.forEach(([n]) => sums.set(sid, (sums.get(sid) ?? 0) + n)),
    snapshot: () => [Uint8Array.of(sums.get(sid) ?? 0)],
    restore: ([[sum]]) => sums.set(sid, sum),
    onStatus: () => {},
  };
  const storage = new MemoryStorage({ clock }).format({ ensembleId: 'sums' }); // founds the ensemble, once
  return new Replica({ sid, config, clock, storage, application, transport: network.transport(sid) });
});
for (const replica of replicas) replica.start();
clock.advance(10_000);
const leader = replicas.find((replica) => replica.isServingLeader);
leader.propose(Uint8Array.of(40));
leader.propose(Uint8Array.of(2));
clock.advance(1_000);
console.log([...sums.values()].join()); // → 42,42,42

export {};
