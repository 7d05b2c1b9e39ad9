/** Clients on a simulated link to their server. The server must disconnect none. */
import { Client, type Connector } from '@quorate/client';
import type { Random } from '@quorate/ports';
import type { Server } from '@quorate/server';
import { type Line, Wire } from '../../harness/slow-link.ts';
import { VirtualLoop } from '../../harness/virtual-loop.ts';
import { spread, type World } from './world.ts';

export const SESSION_MS = 10_000;
export const NEAR: Line = { delayMs: 0, bytesPerMs: 1_000_000 };

export interface ClientPlan {
  readonly sessionTimeoutMs?: number;
  readonly loop?: VirtualLoop;
  readonly line?: Line;
  /** The time that it takes the process to send or to receive a message. */
  readonly messageMs?: number;
  /** True if the client has a reason to lose its connection. */
  readonly mayReconnect?: boolean;
}

/** Draws the line of a service: from 10 Mbit/s to 10 Gbit/s, and up to 50 ms there and back. */
export function drawLine(random: Random): Line {
  return { delayMs: spread(random, 1, 25), bytesPerMs: spread(random, 1_250, 1_250_000) };
}

/** Connects a client that knows only one server. */
export async function connect(world: World, server: Server, plan: ClientPlan = {}): Promise<Client> {
  const { sessionTimeoutMs = SESSION_MS, loop = new VirtualLoop(world.clock), mayReconnect = false } = plan;
  const client = new Client({ connector: connectorTo(world, server, loop, plan), clock: loop, random: world.random, sessionTimeoutMs });
  await client.sync('/');
  client.onState((state) => {
    if (state !== 'CONNECTED' && state !== 'CLOSED' && !mayReconnect)
      world.fail('NobodySentAway', `a client is ${state}: ${client.disconnectReason}`);
  });
  return client;
}

function connectorTo({ clock }: World, server: Server, loop: VirtualLoop, { line = NEAR, messageMs }: ClientPlan): Connector {
  const handle = (task: () => void): void => {
    if (messageMs !== undefined) loop.spend(messageMs);
    task();
  };
  const connect: Connector['connect'] = (_, handler) => {
    const [up, down] = [new Wire(clock, line), new Wire(clock, line)];
    let isOpen = true;
    const report = (message: unknown, task: () => void): void => down.carry(message, () => loop.run(() => isOpen && handle(task)));
    const port = server.accept({
      send: (message) => report(message, () => handler.onMessage(message)),
      close: () => report(undefined, () => handler.onClose()),
    });
    report(undefined, () => handler.onOpen());
    return {
      send: (message) => handle(() => loop.run(() => up.carry(message, () => port.receive(message)))),
      close() {
        isOpen = false;
        loop.run(() => up.carry(undefined, () => port.close()));
      },
    };
  };
  return { servers: 1, connect };
}
