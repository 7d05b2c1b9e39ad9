/** A process with a server of its own: a coordinator with `{ join }`, or a replica on Zab. */
import { defineMachine, type ReplicaOf } from '@quorate/machine';
import { startMachine } from '@quorate/node';
import { type Coordinator, openCoordinator } from '@quorate/service';
import { serve } from '../../harness/remote.ts';
import { holdLock, OPTIONS } from './held-lock.ts';

interface Seat {
  readonly sid: number;
  readonly dataDir: string;
  readonly peers: Readonly<Record<number, string>>;
}

const SECRET = 'sickness'.repeat(4);
const counter = defineMachine({ name: 'counter', initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });

let replica: ReplicaOf<typeof counter>;
let coordinator: Coordinator;
let lostLock = (): string[] => [];

const functions = {
  async machine(seat: Seat) {
    replica = await startMachine(counter, { ...seat, logger: OPTIONS.logger });
    await replica.ready();
  },
  async join({ sid, dataDir, peers }: Seat) {
    const join = { name: 'shop', dataDir, listen: peers[sid] as string, members: Object.values(peers), secret: SECRET };
    coordinator = await openCoordinator({ join }, OPTIONS);
    replica = await coordinator.machine(counter);
  },
  async hold(name: string) {
    lostLock = await holdLock(coordinator, name);
  },
  ready() {
    const { health } = coordinator;
    if (!health.isReady) throw new Error(health.reason);
  },
  write: () => replica.submit('add'),
  read: () => replica.read(({ count }) => count),
  lock: () => coordinator.locks.request(String(process.pid), () => {}),
  losses: () => lostLock(),
};

export type Instance = typeof functions;

serve(functions);
