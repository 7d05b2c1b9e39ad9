/** Connections within the process, in which a test can plant a bug. */
import type { Connection, ConnectionHandler, Connector } from '@quorate/client';
import { type Clock, SeededRandom, VirtualClock } from '@quorate/ports';
import { connectionSuite } from '@quorate/testkit';
import { Ensemble } from 'quorate';
import type { Suite } from '../../../../checks/harness/run-suite.ts';

/** Changes one thing about a correct connection. */
export type Spoiler = (handler: ConnectionHandler) => {
  readonly handler?: Partial<ConnectionHandler>;
  connection?(inner: Connection): Partial<Connection>;
};

export function spoiled(spoiler: Spoiler): (connector: Connector) => Connector {
  return (connector) => ({
    servers: connector.servers,
    connect: (index, handler) => {
      const { handler: changed = {}, connection } = spoiler(handler);
      const inner = connector.connect(index, {
        onOpen: () => handler.onOpen(),
        onMessage: (message) => handler.onMessage(message),
        onClose: (reason) => handler.onClose(reason),
        ...changed,
      });
      return { send: (message) => inner.send(message), close: () => inner.close(), ...connection?.(inner) };
    },
  });
}

export async function virtualServer() {
  const clock = new VirtualClock();
  const starting = Ensemble.start({ servers: 1, clock, random: new SeededRandom(1), tickTimeMs: 2_000 });
  clock.advance(1_000);
  const ensemble = await starting;
  return {
    clock,
    connector: ensemble.connector(),
    stop: () => void ensemble.crash(1),
    startAgain: () => void ensemble.restart(1),
    close: () => ensemble.close(),
  };
}

/** Returns the suite of a changed connector, in virtual time. */
export function changedConnection(createSpoiler: (clock: Clock) => Spoiler): Suite {
  const world = async () => {
    const server = await virtualServer();
    return { ...server, connector: spoiled(createSpoiler(server.clock))(server.connector) };
  };
  return (options) => connectionSuite({ ...options, world });
}
