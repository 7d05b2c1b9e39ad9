import { ClientMachine } from '@quorate/client/internal';
import { ErrorCode, OPEN_ACL_UNSAFE, OpCode, type Request } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { SimProcess } from '../../world/sim-process.js';
import type { ClientWire } from './client-wire.js';
import { SimCall } from './sim-call.js';
import { Witness } from './witness.js';

const PATH = '/witness';
const RETRY_MS = 25;

/** Keeps a lease. In each round it sets a watch, writes, gets the watch's event, and syncs. */
export class ClientWitness extends Witness {
  readonly #wire: ClientWire;
  readonly #id: number;
  #machine: ClientMachine;

  constructor(wire: ClientWire, { id, home }: { readonly id: number; readonly home: Sid }) {
    super(wire.world, home);
    this.#wire = wire;
    this.#id = id;
    this.#machine = this.#startSession();
  }

  protected makeRound(done: () => void): void {
    if (this.#machine.state === 'EXPIRED') this.#machine = this.#startSession();
    let hasFired = false;
    const retry = (): void => void this.world.clock.setTimer(RETRY_MS, () => this.makeRound(done));
    const call = (request: Request, next: (err: number) => void): void => {
      const onEvent = (): void => void (hasFired = true);
      this.#machine.submit(new SimCall(request, this.world.verdict, (reply) => (reply === undefined ? retry() : next(reply.err)), onEvent));
    };
    call({ type: OpCode.exists, path: PATH, watch: true }, (err) => {
      this.#machine.keepLease();
      const write: Request =
        err === ErrorCode.NO_NODE
          ? { type: OpCode.create, path: PATH, data: null, acl: OPEN_ACL_UNSAFE, flags: 0 }
          : { type: OpCode.setData, path: PATH, data: null, version: -1 };
      call(write, () => call({ type: OpCode.sync, path: PATH }, () => (hasFired ? done() : retry())));
    });
  }

  #startSession(): ClientMachine {
    const { clock, ensemble, knobs, streams } = this.world;
    const process = new SimProcess(clock);
    const machine = new ClientMachine({
      connector: this.#wire.connector({ client: this.#id, process, sids: ensemble.sids, ends: new Set() }),
      firstServer: ensemble.sids.indexOf(this.home),
      clock: process,
      random: streams.stream(`witness ${this.home}`),
      sessionTimeoutMs: knobs.sessionTimeoutTicks * knobs.tickTimeMs,
      onState: () => {},
      onLeaseOver: () => {
        this.hasLostLease = true;
      },
    });
    machine.start();
    return machine;
  }
}
