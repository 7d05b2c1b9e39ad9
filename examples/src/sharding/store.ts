/** A database that keeps the greatest fencing token of each partition and each key. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export class Store implements AsyncDisposable {
  readonly values = new Map<string, string>();
  /** The keys of the writes that have come from a former owner. */
  readonly refused: string[] = [];
  /** A key has a token of its own, because another list gives it another partition. */
  readonly #tokens = new Map<string, number>();
  readonly #server = createServer((request, response) => {
    const [key, partition, token] = [request.url?.slice(1) ?? '', String(request.headers.partition), Number(request.headers.token)];
    text(request).then(
      (value) => response.writeHead(this.#write(partition, key, value, token) ? 204 : 409).end(),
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

  #write(partition: string, key: string, value: string, token: number): boolean {
    const fences = [`partition ${partition}`, `key ${key}`];
    if (fences.some((fence) => token < (this.#tokens.get(fence) ?? 0))) {
      this.refused.push(key);
      return false;
    }
    for (const fence of fences) this.#tokens.set(fence, token);
    this.values.set(key, value);
    return true;
  }
}
