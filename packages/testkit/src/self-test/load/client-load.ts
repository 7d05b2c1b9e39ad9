/** The load for whole servers: clients that read, write and watch, and the faults on their side. */

import type { Random } from '@quorate/ports';
import { ErrorCode, OPEN_ACL_UNSAFE, OpCode, type Zxid } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { injectFault } from '../../faults/inject-fault.js';
import type { SimWorld } from '../../sim-world.js';
import { between, chance, millis, pick, STREAMS } from '../../world/random-streams.js';
import { bothWays, hostOf, oneWay, type Route } from '../../world/sim-network.js';
import { TICKS_TO_ANSWER, TICKS_TO_EXPIRE, TICKS_TO_SWEEP } from '../check/calm-checker.js';
import { accountsOf } from './checked-server.js';
import { ClientWire } from './client-wire.js';
import { ClientWitness } from './client-witness.js';
import { ForeignClient } from './foreign-client.js';
import type { Load } from './load.js';
import { SimClient } from './sim-client.js';
import { TreeSketch } from './tree-sketch.js';

/** The number of requests that each client sends when a calm begins (see `CalmChecker`). */
const REQUESTS_IN_CALM = 4;

/** A client's longest pause between two attempts to connect. */
const CLIENT_PAUSE_MS_MAX = 1000;

export class ClientLoad implements Load {
  readonly #world: SimWorld;
  readonly #wire: ClientWire;
  readonly #faultRandom: Random;
  readonly #clients: SimClient[] = [];
  /** The clients whose connection is cut when they receive their next watch event. */
  readonly #cutAtEvent = new Set<number>();
  readonly #foreignClient: ForeignClient;
  #settled = false;
  /** The servers whose faults never end. */
  #broken: readonly Sid[] = [];

  constructor(world: SimWorld, wire: ClientWire) {
    const { knobs, streams } = world;
    if (knobs.clients < 1) throw new RangeError(`a simulation of servers needs at least one client, not ${knobs.clients}`);
    this.#world = world;
    this.#wire = wire;
    this.#foreignClient = new ForeignClient(wire, knobs.clients + 1);
    this.#faultRandom = streams.stream(STREAMS.clientFaults);
    wire.onEvent = (client) => this.#onEvent(client);
    wire.onExpiring = (session) => {
      if (!this.#settled) this.#resumeAtExpiry(session);
    };
    wire.onHolding = (server, connections) => {
      if (!this.#settled) for (const { client } of connections) this.#strandRequests(server, this.#clients[client - 1]);
    };
    wire.onReadOnly = (server) => {
      if (!this.#settled && chance(this.#faultRandom, 500))
        this.#sendForeignClient(pick(this.#faultRandom, this.#clients), chance(this.#faultRandom, 300), [server]);
    };
    const machineRandom = streams.stream('client machines');
    const sketch = new TreeSketch();
    for (let id = 1; id <= knobs.clients; id++) this.#clients.push(new SimClient({ id, wire, machineRandom, sketch }));
  }

  /**
   * A client leaves a silent server within its session timeout. A round of attempts takes another
   * timeout and a pause for each, and may name a server twice. If the session has expired, a new
   * client needs a second round.
   */
  get searchMsMax(): number {
    const { knobs, ensemble } = this.#world;
    const timeoutMs = knobs.sessionTimeoutTicks * knobs.tickTimeMs;
    return timeoutMs + 2 * (timeoutMs + 2 * ensemble.sids.length * CLIENT_PAUSE_MS_MAX);
  }

  start(): void {
    for (const client of this.#clients) client.start();
    // Some faults of clients cut the links between servers.
    if (this.#world.knobs.sickens !== true) this.#scheduleFault();
  }

  witnessAt(home: Sid): ClientWitness {
    return new ClientWitness(this.#wire, { id: this.#world.knobs.clients + 1 + home, home });
  }

  settle(): void {
    this.#settled = true;
    this.#cutAtEvent.clear();
    this.#foreignClient.leave();
    for (const client of this.#clients) {
      client.process?.resume();
      client.settle();
    }
  }

  probe(done: () => void, healthy: readonly Sid[]): void {
    this.#broken = this.#world.ensemble.sids.filter((sid) => !healthy.includes(sid));
    const askLater = (): void => void this.#world.clock.setTimer(this.#world.knobs.tickTimeMs, ask);
    const ask = (): void => {
      const client = this.#clients.find((one) => one.isReady);
      if (client === undefined) return askLater();
      const { disturbances } = this.#wire;
      client.submit({ type: OpCode.create, path: '/probe', data: null, acl: OPEN_ACL_UNSAFE, flags: 0 }, (reply) => {
        // An earlier attempt whose reply was lost may have created the znode.
        if (reply === undefined || (reply.err !== ErrorCode.OK && reply.err !== ErrorCode.NODE_EXISTS)) return askLater();
        done();
        this.#awaitCalm(reply.zxid, disturbances);
      });
    };
    ask();
  }

  /**
   * Waits until every serving server has applied `zxid`, and no delayed message is in flight. Until
   * then, slow operations from the fault phase, such as a flush, may still be in progress.
   */
  #awaitCalm(zxid: Zxid, disturbances: number): void {
    const { clock, knobs, network } = this.#world;
    if (this.#wire.disturbances !== disturbances) return;
    if (accountsOf(this.#world).every(({ lastZxid }) => lastZxid >= zxid) && !network.isLate) this.#beginCalm(disturbances);
    else clock.setTimer(knobs.tickTimeMs, () => this.#awaitCalm(zxid, disturbances));
  }

  /**
   * Begins a calm, which lasts until a server stops serving. Every client sends requests that must
   * be answered, and silent sessions must expire.
   */
  #beginCalm(disturbances: number): void {
    const { clock, ensemble, knobs } = this.#world;
    const { checker } = this.#wire;
    const afterTicks = (ticks: number, check: () => void): void => {
      clock.setTimer(ticks * knobs.tickTimeMs, () => {
        if (this.#wire.disturbances === disturbances) check();
      });
    };
    for (const client of this.#clients) client.askFor(REQUESTS_IN_CALM);
    const sick = this.#broken.filter((sid) => ensemble.server(sid)?.status.sick === true);
    checker.calm.begin(accountsOf(this.#world), sick);
    this.#sendForeignClient(pick(this.#faultRandom, this.#clients), false);
    afterTicks(TICKS_TO_ANSWER, () => {
      checker.checkAnswered(accountsOf(this.#world));
      checker.calm.beginTakeover();
      this.#sendForeignClient(pick(this.#faultRandom, this.#clients), true);
    });
    afterTicks(2 * TICKS_TO_ANSWER, () => checker.calm.noteTaken());
    afterTicks(3 * TICKS_TO_ANSWER, () => checker.calm.checkTaken());
    afterTicks(knobs.sweepEveryTicks + TICKS_TO_SWEEP, () => checker.calm.checkSwept());
    afterTicks(knobs.sessionTimeoutTicks + TICKS_TO_EXPIRE, () => checker.calm.checkExpired());
  }

  /** Cuts a marked connection. A cut between two events of one txn is the hardest for watches. */
  #onEvent(client: number): void {
    if (!this.#cutAtEvent.delete(client)) return;
    if (this.#clients[client - 1]?.cut() === true) this.#world.sometimes.note('client connection cut at an event');
  }

  finish(): void {
    this.#wire.checker.finish();
  }

  // Client faults

  #scheduleFault(): void {
    this.#world.clock.setTimer(millis(this.#faultRandom, 200, 5000), () => {
      if (this.#settled) return;
      this.#drawFault(pick(this.#faultRandom, this.#clients));
      this.#scheduleFault();
    });
  }

  #drawFault(client: SimClient): void {
    const { sometimes } = this.#world;
    const draw = between(this.#faultRandom, 0, 99);
    if (draw < 14) {
      if (client.cut()) sometimes.note('client connection cut');
    } else if (draw < 30) {
      this.#cutAtEvent.add(client.id);
    } else if (draw < 44) {
      this.#pause(client);
    } else if (draw < 56) {
      sometimes.note('client crashed');
      client.crash();
    } else if (draw < 69) {
      this.#isolate(client);
    } else if (draw < 82) {
      this.#outrunRequests(client);
    } else {
      this.#sendForeignClient(client, draw < 92);
    }
  }

  #sendForeignClient({ session }: SimClient, knowsPassword: boolean, sids = this.#world.ensemble.sids): void {
    if (session !== undefined) this.#foreignClient.visit(session, knowsPassword, sids);
  }

  #pause(client: SimClient): void {
    const { process } = client;
    if (process === undefined || process.isPaused) return;
    this.#world.sometimes.note('client paused');
    process.pause();
    this.#world.clock.setTimer(millis(this.#faultRandom, 50, 3000), () => process.resume());
  }

  /**
   * Resumes a paused client just as its session expires, so that its requests race with the expiry,
   * on the old connection or a new one (ZOOKEEPER-1208).
   */
  #resumeAtExpiry(session: bigint): void {
    const client = this.#clients.find(({ sessionId }) => sessionId === session);
    if (client?.process?.isPaused !== true || chance(this.#faultRandom, 300)) return;
    client.process.resume();
    if (chance(this.#faultRandom, 500)) client.cut();
    client.askFor(2);
  }

  /**
   * Leaves requests waiting at a server that has lost its leader, while the client moves away
   * unnoticed. When the server has a leader again, the session belongs to another server. By then
   * that other server may be down and the client unreachable.
   */
  #strandRequests(server: Sid, client: SimClient | undefined): void {
    if (client === undefined || !chance(this.#faultRandom, 600)) return;
    const { clock, ensemble } = this.#world;
    client.askFor(2);
    clock.setTimer(millis(this.#faultRandom, 10, 60), () => {
      if (this.#settled) return;
      this.#cutOff(client, [server], millis(this.#faultRandom, 500, 5000));
      if (chance(this.#faultRandom, 200)) return;
      client.cut();
      // A write through another server would reveal the move to the old server.
      client.rest(millis(this.#faultRandom, 200, 1500));
      if (chance(this.#faultRandom, 400)) return;
      clock.setTimer(millis(this.#faultRandom, 80, 400), () => {
        if (!this.#settled) this.#cutOff(client, ensemble.sids, millis(this.#faultRandom, 300, 3000));
      });
    });
  }

  /** Cuts both directions between a client and these servers. */
  #cutOff(client: SimClient, servers: readonly Sid[], forMs: number): void {
    const host = ClientWire.hostOf(client.id);
    const routes = servers.flatMap((sid) => bothWays([host], [sid]));
    this.#cut(routes, forMs);
  }

  #cut(routes: readonly Route[], forMs: number): void {
    this.#world.clock.setTimer(forMs, injectFault(this.#world, { type: 'cutLinks', routes, resets: true }));
  }

  /** Moves a client to another server before its requests reach the leader (ZOOKEEPER-710). */
  #outrunRequests(client: SimClient): void {
    const { clock, ensemble, knobs, sometimes } = this.#world;
    const { serverHost } = client;
    if (serverHost === undefined) return;
    const away = ensemble.sids.map(hostOf).filter((host) => host !== serverHost);
    this.#cut(oneWay([serverHost], away), millis(this.#faultRandom, knobs.tickTimeMs / 2, knobs.tickTimeMs * 3));
    client.askFor(3);
    clock.setTimer(millis(this.#faultRandom, 5, 20), () => {
      if (!this.#settled && client.cut()) sometimes.note('session moved before its requests were heard');
    });
  }

  /** Cuts a client off from one or all servers, in one or both directions. */
  #isolate(client: SimClient): void {
    const { sids } = this.#world.ensemble;
    const host = ClientWire.hostOf(client.id);
    const servers = chance(this.#faultRandom, 500) ? sids : [pick(this.#faultRandom, sids)];
    const both = chance(this.#faultRandom, 600);
    const forth = both || chance(this.#faultRandom, 500);
    const back = both || !forth;
    const routes = servers.flatMap((sid) => [...(forth ? oneWay([host], [sid]) : []), ...(back ? oneWay([sid], [host]) : [])]);
    this.#cut(routes, millis(this.#faultRandom, 20, 3000));
  }
}
