/** Sound parts that are slow or unusual, or whose worlds give no more than they must. */
import { type Clock, SeededRandom, VirtualClock } from '@quorate/ports';
import { connectionSuite, storageSuite } from '@quorate/testkit';
import { framed, MemoryByteNetwork, MemoryNetwork, MemoryStorage } from '@quorate/zab';
import { override, type Suite, sampleTransport } from '../../../../checks/harness/run-suite.ts';
import { overBroker } from './broker-transport.js';
import { setEndlessTimer } from './planted/endless-timer.js';
import { changedConnection, virtualServer } from './sample-connections.js';
import { changed } from './sample-transports.js';

/** Returns a clock whose deferred tasks take time. */
export function slowed(clock: Clock, ms: number): Clock {
  return override(clock, { defer: (task) => void clock.setTimer(ms, task) });
}

/** Returns the waits of a world that does not show its clock. */
function ownWaits(clock: VirtualClock) {
  return {
    async until(holds: () => boolean) {
      while (!holds()) if (!clock.step()) throw new Error('nothing is left to run');
    },
    settle: async () => clock.advance(100),
  };
}

export const AWKWARD_WORLDS: Record<string, Suite> = {
  'a transport with a delay of 400 ms': sampleTransport(() => {
    const clock = new VirtualClock();
    const network = new MemoryNetwork({ clock: slowed(clock, 400) });
    return { clock, transport: (sid) => network.transport(sid) };
  }),
  'a transport that loses half of the votes, and takes small payloads': changed((clock) => {
    const random = new SeededRandom(clock.now());
    return { transport: (inner) => ({ payloadBytesMax: 100, notify: (...vote) => random.uint32() % 2 === 0 && inner.notify(...vote) }) };
  }),
  'a transport that relies on heartbeats, and says so': sampleTransport(() => ({
    ...overBroker('reconnects in silence').world(),
    reliesOnHeartbeats: true,
  })),
  'framed over a medium that loses bytes in silence, and has a timer of its own': sampleTransport(() => {
    const [clock, random] = [new VirtualClock(), new SeededRandom(1)];
    const network = new MemoryByteNetwork({ clock });
    setEndlessTimer(clock, 700);
    return {
      clock,
      transport: (sid) => framed(network.transport(sid), { sid, clock, random }),
      breakMedium: () => void (network.alter = () => []),
      mendMedium: () => void (network.alter = (chunk) => [chunk]),
    };
  }),
  'a transport on a hidden clock': sampleTransport(() => {
    const clock = new VirtualClock();
    const network = new MemoryNetwork({ clock });
    return { ...ownWaits(clock), transport: (sid) => network.transport(sid) };
  }),
  'a store whose calls take 15 s': (options) =>
    storageSuite({
      ...options,
      world() {
        const clock = new VirtualClock();
        const storage = new MemoryStorage({ clock: slowed(clock, 15_000) });
        return { clock, open: () => storage };
      },
    }),
  'a connection with a delay of 40 ms': changedConnection((clock) => () => ({
    connection: (inner) => ({ send: (message) => clock.setTimer(40, () => inner.send(message)) }),
  })),
  'a connection on a hidden clock': (options) =>
    connectionSuite({
      ...options,
      async world() {
        const { clock, connector, stop, close } = await virtualServer();
        return { ...ownWaits(clock), connector, stop, close };
      },
    }),
};
