import { VirtualClock } from 'quorate/ports';
import { MemoryNetwork, MemoryStorage, Replica } from 'quorate/zab';

const clock = new VirtualClock();
const network = new MemoryNetwork({ clock });
const config = { version: 0, voters: [1, 2, 3] };
const replicas = config.voters.map((sid) => {
  let sum = 0;
  const application = {
    deliver: ({ payloads }) => payloads.forEach(([amount]) => (sum += amount)),
    snapshot: () => [Buffer.from(String(sum))],
    restore: (pieces) => (sum = Number(Buffer.concat(pieces).toString())),
    onStatus: () => {},
    onRequest: (_from, payload) => replica.propose(payload),
    onSynced: () => console.log(sum),
  };
  const storage = new MemoryStorage({ clock }).format({ ensembleId: 'sums' }); // founds the ensemble, once
  const replica = new Replica({ sid, config, clock, storage, application, transport: network.transport(sid) });
  replica.start();
  return replica;
});
clock.advance(10_000); // an election
replicas[0].request(Uint8Array.of(40)); // any server forwards a write to the leader
clock.advance(100);
replicas.find((replica) => replica.isServingLeader)?.stop(); // a crash
clock.advance(20_000);
const [one, other] = replicas.filter(({ status }) => status.serving);
one.request(Uint8Array.of(2));
clock.advance(100);
other.sync(1); // a linearizable read
clock.advance(100); // → 42
