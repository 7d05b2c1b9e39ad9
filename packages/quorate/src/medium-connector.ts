/** Connects clients to servers that have the option `medium`. */
import type { ClientLogger, Connector } from '@quorate/client';
import { logTo, realClock, realRandom } from '@quorate/ports/internal';
import { borrowing, checkRequiredOptions } from '@quorate/protocol/internal';
import {
  addressNameOf,
  type ByteTransport,
  channelsOn,
  checkEnsembleMedium,
  type EnsembleMedium,
  MEDIUM_TIMEOUT_MS,
  onceAMinute,
  warnOfMediumError,
} from '@quorate/server/internal';
import { checkConnectorOptions, FRAMED_OPTION_NAMES, type FramedConnectorOptions, framedConnector } from './framed-connector.js';

/** A client or a connection. The connector listens while it has one. */
interface User {
  readonly logger?: Pick<ClientLogger, 'warn'> | undefined;
}

/**
 * Returns a connector to servers on your own network. It listens while one of its clients lives, so
 * there is nothing to stop. The errors of the medium go to the loggers of those clients.
 *
 * @throws TypeError if an option is invalid.
 *
 * @example
 * const connect = (medium: EnsembleMedium) =>
 *   Client.connect({ connector: mediumConnector({ medium, servers: [1, 2, 3] }) });
 */
export function mediumConnector(options: FramedConnectorOptions & { readonly medium: EnsembleMedium }): Connector {
  if (Object(options).sasl !== undefined)
    throw new TypeError(
      'mediumConnector cannot log in by SASL, which needs Node: use openEnsemble({ medium, servers, sasl }) of quorate/node',
    );
  checkRequiredOptions('mediumConnector', options, ['medium', ...FRAMED_OPTION_NAMES]);
  const { medium, responseBytesMax, clock = realClock, random = realRandom } = options;
  checkEnsembleMedium(medium);
  checkConnectorOptions(options);
  const servers = [...options.servers];
  const users = new Set<User>();
  let started: { readonly channels: ByteTransport; readonly connector: Connector } | undefined;

  const onError = onceAMinute(clock, (error) => {
    const loggers = new Set([...users].flatMap(({ logger }) => logger ?? []));
    if (loggers.size === 0) warnOfMediumError(error);
    for (const logger of loggers) logTo(logger, 'warn', error.cause === undefined ? {} : { err: error.cause }, error.message);
  });

  function start(): Connector {
    const channels = channelsOn(medium, 'clients', { clock, random, onError });
    started = { channels, connector: framedConnector(channels, { servers, responseBytesMax, clock, random }) };
    return started.connector;
  }

  function retain(logger?: User['logger']): () => void {
    const user: User = { logger };
    users.add(user);
    return () => {
      if (!users.delete(user) || users.size > 0) return;
      started?.channels.stop();
      started = undefined;
    };
  }

  return {
    servers: servers.length,
    mediumTimeoutMs: medium.timeoutMs ?? MEDIUM_TIMEOUT_MS,
    retain,
    connect(index, handler) {
      // A connector that wraps this one does not pass `retain` on.
      const release = retain();
      let isOpen = false;
      const connection = (started?.connector ?? start()).connect(index, {
        onOpen() {
          isOpen = true;
          handler.onOpen();
        },
        onMessage: (message) => handler.onMessage(message),
        onClose(reason) {
          handler.onClose(reason);
          release();
        },
      });
      const ending = (method: 'close' | 'abort') => () => {
        connection[method]?.();
        release();
      };
      return borrowing({
        send: connection.send.bind(connection),
        close: ending('close'),
        abort: ending('abort'),
        get obstacle() {
          if (isOpen) return undefined;
          if (!started?.channels.mediumState?.isListening) return "the medium's listen has not finished";
          return `nobody has answered at ${addressNameOf(medium, 'clients')}.${servers[index]} of the medium`;
        },
      });
    },
  };
}
