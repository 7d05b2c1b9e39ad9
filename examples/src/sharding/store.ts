/** A database that keeps the greatest fencing token of each key, and refuses lesser ones. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export class Store implements AsyncDisposable {
  readonly values = new Map<string, string>();
  /** The keys of the writes that have come from a former owner. */
  readonly refused: string[] = [];
  /** The greatest token of each key. Another list of partitions gives a key another partition. */
  readonly #tokens = new Map<string, number>();
  readonly #server = createServer((request, response) => {
    const [key, token] = [request.url?.slice(1) ?? '', Number(request.headers.token)];
    text(request).then(
      (value) => response.writeHead(this.#write(key, value, token) ? 204 : 409).end(),
      () => response.destroy(),
    );
  });

  /** Returns the address. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.closeAllConnections();
    await this.#server[Symbol.asyncDispose]();
  }

  #write(key: string, value: string, token: number): boolean {
    if (token < (this.#tokens.get(key) ?? 0)) {
      this.refused.push(key);
      return false;
    }
    this.#tokens.set(key, token);
    this.values.set(key, value);
    return true;
  }
}
