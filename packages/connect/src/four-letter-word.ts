/** Asks one server of a connector for a four-letter word, which needs no session. */
import type { Connector, ServerAddress } from '@quorate/client/internal';
import { type Destination, isTcpConnector, type TcpConnector } from './tcp-connector.js';

const ANSWER_MS_MAX = 2_000;
const ANSWER_LENGTH_MAX = 64 * 1024;

/** Returns the address of a server; undefined if the connector has none for it. */
export function addressAt(connector: Connector, index: number): ServerAddress | undefined {
  return isTcpConnector(connector) ? connector.addressAt(index) : undefined;
}

/** Returns the answer, which is empty if the server gives none in time. Never rejects. */
export function askWord(connector: Connector, index: number, word: string): Promise<string> {
  const address = addressAt(connector, index);
  return address === undefined || !isTcpConnector(connector) ? Promise.resolve('') : askWordAt(connector, address, word);
}

/** Does the same as `askWord` for an address. */
export function askWordAt(connector: TcpConnector, address: Destination, word: string): Promise<string> {
  return new Promise((resolve) => {
    connector.dial(address, {
      host: undefined,
      isClosed: false,
      fail: () => resolve(''),
      carry(socket, opened) {
        const timer = setTimeout(() => socket.destroy(), ANSWER_MS_MAX).unref();
        let text = '';
        socket.unref().setEncoding('utf8');
        socket.on(opened, () => socket.write(word));
        socket.on('data', (chunk: string) => {
          text += chunk;
          if (text.length > ANSWER_LENGTH_MAX) socket.destroy();
        });
        socket.on('error', () => {});
        socket.on('close', () => {
          clearTimeout(timer);
          resolve(text);
        });
      },
    });
  });
}
