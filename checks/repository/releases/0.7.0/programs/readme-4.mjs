import { VirtualClock } from 'quorate/ports';
import { MemoryNetwork, MemoryStorage, Replica } from 'quorate/zab';

const clock = new VirtualClock();
const network = new MemoryNetwork({ clock });
const config = { version: 0, voters: [1, 2, 3] };
const counts = [0, 0, 0];
const replicas = config.voters.map(
  (sid, i) =>
    new Replica({
      sid,
      config,
      clock,
      transport: network.transport(sid),
      storage: new MemoryStorage({ clock }).format({ ensembleId: 'counter' }),
      application: {
        deliver: ({ payloads }) => (counts[i] += payloads.length),
        snapshot: () => [Buffer.from(String(counts[i]))],
        restore: (pieces) => (counts[i] = Number(Buffer.concat(pieces).toString())),
        onStatus: () => {},
      },
    }),
);
for (const replica of replicas) replica.start();
clock.advance(1_000); // an election
replicas.find((replica) => replica.isServingLeader)?.propose(Buffer.from('count this'));
clock.advance(1_000);
console.log(counts.join()); // → 1,1,1
