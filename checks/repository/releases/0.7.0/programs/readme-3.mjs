import { VirtualClock } from 'quorate/ports';
import { checkTransport } from 'quorate/testkit/fast-check';
import { MemoryNetwork } from 'quorate/zab';

const { unreached } = await checkTransport({
  runs: 10,
  seed: 1,
  world() {
    const clock = new VirtualClock(); // leave it out for a real network
    const network = new MemoryNetwork({ clock });
    return {
      clock,
      transport: (sid) => network.transport(sid), // yours goes here
      breakMedium: () => network.partition([[1], [2], [3]]),
      mendMedium: () => network.heal(),
    };
  },
});
console.log(`${unreached.length} rules untried`); // → 0 rules untried
