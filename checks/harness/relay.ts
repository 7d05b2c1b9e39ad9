/** A TCP proxy that can cut its connections, or stall them in one direction. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

export class Relay {
  readonly #server: Server;
  /** One entry for each direction of each connection. */
  readonly #ways: { readonly from: Socket; readonly to: Socket; readonly isAnswer: boolean }[] = [];
  #isOpen = true;
  #stalled: 'questions' | 'answers' | undefined;

  private constructor(port: number) {
    this.#server = createServer((near) => {
      if (!this.#isOpen) {
        near.destroy();
        return;
      }
      const far = connect(port, '127.0.0.1');
      this.#pass(near, far, false);
      this.#pass(far, near, true);
    });
  }

  static async before(port: number): Promise<Relay> {
    const relay = new Relay(port);
    relay.#server.listen(0, '127.0.0.1');
    await once(relay.#server, 'listening');
    return relay;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Closes every connection, and refuses new ones until `mend`. */
  cut(): void {
    this.#isOpen = false;
    for (const { from } of [...this.#ways]) from.destroy();
  }

  /** Silently stops forwarding in one direction, on all connections. */
  stall(direction: 'questions' | 'answers'): void {
    this.#stalled = direction;
    for (const { from, isAnswer } of this.#ways) if (isAnswer === (direction === 'answers')) from.pause();
  }

  mend(): void {
    this.#isOpen = true;
    this.#stalled = undefined;
    for (const { from } of this.#ways) from.resume();
  }

  close(): void {
    this.cut();
    this.#server.close();
  }

  #pass(from: Socket, to: Socket, isAnswer: boolean): void {
    const way = { from, to, isAnswer };
    this.#ways.push(way);
    from.on('data', (chunk) => to.write(chunk));
    from.on('error', () => {});
    from.on('close', () => {
      this.#ways.splice(this.#ways.indexOf(way), 1);
      to.destroy();
    });
    if (this.#stalled === (isAnswer ? 'answers' : 'questions')) from.pause();
  }
}
