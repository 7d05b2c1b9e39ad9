import { VirtualClock } from '@quorate/ports';
import { MemoryNetwork, MemoryStorage, Replica } from '@quorate/zab';

const clock = new VirtualClock();
const network = new MemoryNetwork({ clock });
const config = { version: 0, voters: [1, 2, 3] };
const texts = ['', '', ''];
const replicas = config.voters.map(
  (sid, i) =>
    new Replica({
      sid,
      config,
      clock,
      transport: network.transport(sid),
      storage: new MemoryStorage({ clock }).format({ ensembleId: 'texts' }),
      application: {
        deliver: ({ payloads }) => (texts[i] += Buffer.concat(payloads).toString()),
        snapshot: () => [Buffer.from(texts[i])],
        restore: (pieces) => (texts[i] = Buffer.concat(pieces).toString()),
        onStatus: () => {},
      },
    }),
);
const leader = () => replicas.find((replica) => replica.isServingLeader);

for (const replica of replicas) replica.start();
clock.advance(1_000); // server 3 wins the election
network.partition([[1, 2], [3]]);
leader()?.propose(Buffer.from('lost'));
clock.advance(60_000); // server 2 wins the next
leader()?.propose(Buffer.from('kept'));
network.heal();
clock.advance(60_000);
console.log(texts.join()); // → kept,kept,kept
