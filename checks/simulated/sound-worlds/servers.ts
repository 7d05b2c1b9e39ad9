/** Servers on lines with a delay and a rate. Nothing is ever lost. */
import { Server } from '@quorate/server';
import { MemoryNetwork, MemoryStorage, type Sid, type Transport } from '@quorate/zab';
import type { Line } from '../../harness/slow-link.ts';
import { NEAR } from './clients.ts';
import { SlowChannel } from './slow-channel.ts';
import { times, type World } from './world.ts';

export const TICK_MS = 2_000;

/** The time after which TCP repeats the opening of a connection. */
const REDIAL_MS = 1_000;

export class Servers {
  readonly sids: readonly Sid[];
  /** Returns the line for a new connection between two servers. */
  lineOf: (from: Sid, to: Sid) => Line = () => NEAR;
  /** Returns true while a firewall drops the new connections to a quorum port. */
  isBlocked: (from: Sid, to: Sid) => boolean = () => false;
  readonly #world: World;
  readonly #network: MemoryNetwork;
  readonly #servers = new Map<Sid, Server>();

  constructor(world: World, count: number) {
    this.sids = times(count, (index) => index + 1);
    this.#world = world;
    this.#network = new MemoryNetwork(world);
  }

  get leader(): Sid {
    return this.sids.find((sid) => this.serves(sid) && this.at(sid).status.state === 'LEADING') as Sid;
  }

  at(sid: Sid): Server {
    return this.#servers.get(sid) as Server;
  }

  serves(sid: Sid): boolean {
    return this.#servers.get(sid)?.status.serving === true;
  }

  /** Starts servers with empty stores, and returns the time until they serve. */
  start(sids = this.sids, limitMs?: number): Promise<number> {
    const world = this.#world;
    const { clock } = world;
    for (const sid of sids) {
      const server = new Server({
        sid,
        config: { version: 0, voters: this.sids, observers: [] },
        tickTimeMs: TICK_MS,
        clock,
        transport: this.transport(sid),
        storage: new MemoryStorage({ clock }).format({ ensembleId: 'sound' }),
        onFailure: (error) => world.fail('NoCrash', `server ${sid}: ${error}`),
        onStatus: (status) => world.note(`server ${sid}: ${JSON.stringify(status)}`),
      });
      this.#servers.set(sid, server);
      server.start();
    }
    return world.until(`servers ${sids} serve`, () => sids.every((sid) => this.serves(sid)), limitMs);
  }

  transport(sid: Sid): Transport {
    const { clock } = this.#world;
    const inner = this.#network.transport(sid);
    return {
      start: (handler) =>
        inner.start({
          onNotification: (from, notification) => handler.onNotification(from, notification),
          onChannel: (from, channel) => {
            const end = new SlowChannel(clock, this.lineOf(sid, from));
            end.connect(channel);
            return end.reportTo(handler.onChannel(from, end));
          },
        }),
      notify: (to, notification) => void clock.setTimer(this.lineOf(sid, to).delayMs, () => inner.notify(to, notification)),
      open: (to, handler) => {
        const end = new SlowChannel(clock, this.lineOf(sid, to));
        const dial = (): void => {
          if (!end.isOpen) return;
          if (this.isBlocked(sid, to)) clock.setTimer(REDIAL_MS, dial);
          else end.connect(inner.open(to, end.reportTo(handler)));
        };
        dial();
        return end;
      },
      stop: () => inner.stop(),
    };
  }
}

export async function startLoneServer(world: World): Promise<Server> {
  const servers = new Servers(world, 1);
  await servers.start();
  return servers.at(1);
}
