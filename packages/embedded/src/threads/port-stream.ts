/** A byte stream between two threads, with the backpressure and the two endings of a socket. */
import { Duplex } from 'node:stream';
import type { MessagePort } from 'node:worker_threads';

/** `more` answers a chunk or an `end`. Only one of those is unanswered at a time. */
type PortMessage = Uint8Array | 'end' | 'more' | 'abort';

/** Listens by the web's interface, because a transferred port has no `on` in Deno. */
export function onMessage<T>(port: MessagePort, listener: (message: T) => void): void {
  port.addEventListener('message', (event) => listener((event as MessageEvent).data));
  port.start();
}

/** Returns one end of a stream. The other end is made from the other port of the channel. */
export function portStream(port: MessagePort): Duplex {
  const post = (message: PortMessage): void => port.postMessage(message);
  const unanswered: (() => void)[] = [];
  let owesMore = false;
  const send = (message: PortMessage, done: () => void): void => {
    unanswered.push(done);
    post(message);
  };
  const stream = new Duplex({
    read() {
      if (owesMore) post('more');
      owesMore = false;
    },
    // A view would take its whole buffer along, so the chunks are copied.
    writev: (chunks, done) => send(new Uint8Array(Buffer.concat(chunks.map(({ chunk }) => chunk))), done),
    final: (done) => send('end', done),
    destroy(error, done) {
      if (!(stream.readableEnded && stream.writableFinished)) post('abort');
      port.close();
      done(error);
    },
  });
  stream.once('end', () => post('more'));
  onMessage<PortMessage>(port, (message) => {
    if (message === 'more') return unanswered.shift()?.();
    if (message === 'abort') return void stream.destroy();
    if (message === 'end') return void stream.push(null);
    owesMore = true;
    stream.push(Buffer.from(message.buffer, message.byteOffset, message.length));
  });
  port.addEventListener('close', () => {
    const hasEnded = stream.readableEnded && stream.writableEnded && unanswered.length === 0;
    // The other thread has died.
    if (!hasEnded) stream.destroy();
  });
  return stream;
}

/** Makes a stream available at the other port of a channel. If either end fails, both close. */
export function relay(stream: Duplex, port: MessagePort): void {
  const far = portStream(port);
  for (const [from, to] of [
    [stream, far],
    [far, stream],
  ] as const) {
    from.on('error', () => {}).pipe(to);
    from.once('close', () => {
      // A regular end has been passed on, and what came before it may still be on its way.
      if (!(from.readableEnded && from.writableFinished)) to.destroy();
    });
  }
}
