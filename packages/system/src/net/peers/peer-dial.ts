/** Connects to a peer with a few retries, because a new leader may not be listening yet. */
import { connect, isIP, type LookupFunction, type OnReadOpts, type Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import { type Clock, isBunOrDeno, type Random } from '@quorate/ports/internal';
import { ADDRESS_ATTEMPT_SHARE, PEER_CONNECT_TIMEOUT_MS, PEER_RETRY_MS_MAX, PEER_RETRY_MS_MIN } from '../limits.js';
import type { Endpoint } from './peer-address.js';
import { type PeerSocket, tuned } from './peer-socket.js';

/** The size of the buffer that all reads of a busy stream share. */
const READ_BYTES = 256 * 1024;

export interface DialOptions {
  readonly address: Endpoint;
  /** Returns the current TLS options; undefined for a plain connection. */
  readonly tls: (() => ConnectionOptions) | undefined;
  readonly clock: Clock;
  readonly random: Random;
  /** The maximum number of attempts. */
  readonly tries: number;
  /** True if the stream will receive many bytes. */
  readonly isBusy?: boolean;
  readonly lookup: LookupFunction;
  /** Called with the reason if the last attempt has failed. */
  readonly onFailure: (error: Error) => void;
}

/** Connects a socket and attaches it to the stream. Closes the stream if all attempts fail. */
export function dial(stream: PeerSocket, options: DialOptions, tried = 0): void {
  const socket = open(stream, options);
  let failure: NodeJS.ErrnoException | undefined;
  let awaited = isIP(options.address.host) === 0 ? 'DNS' : 'the host';
  let isInHandshake = false;
  const onError = (error: NodeJS.ErrnoException): void => {
    failure = isInHandshake ? new Error(`the TLS handshake failed: ${error.message}`, { cause: error }) : error;
  };
  const onClose = (): void => {
    // A quick retry helps only if the connection was refused.
    if (stream.isClosed || failure?.code !== 'ECONNREFUSED' || tried + 1 >= options.tries) {
      options.onFailure(failure ?? new Error('the connection was closed'));
      return stream.giveUp();
    }
    options.clock.setTimer(backOffMs(options.random, tried), () => (stream.isClosed ? stream.giveUp() : dial(stream, options, tried + 1)));
  };
  socket.on('error', onError);
  socket.once('close', onClose);
  socket.once('lookup', () => {
    awaited = 'the host';
  });
  socket.once('connect', () => {
    isInHandshake = options.tls !== undefined;
  });
  socket.setTimeout(PEER_CONNECT_TIMEOUT_MS, () =>
    socket.destroy(new Error(`${awaited} has not answered within ${PEER_CONNECT_TIMEOUT_MS / 1_000} s`)),
  );
  socket.once(options.tls === undefined ? 'connect' : 'secureConnect', () => {
    socket.setTimeout(0);
    socket.off('error', onError);
    socket.off('close', onClose);
    stream.carry(tuned(socket));
  });
}

function open(stream: PeerSocket, { address, tls, lookup, isBusy }: DialOptions): Socket {
  const { host, port } = address;
  const place = {
    host,
    port,
    lookup,
    autoSelectFamily: true,
    autoSelectFamilyAttemptTimeout: PEER_CONNECT_TIMEOUT_MS * ADDRESS_ATTEMPT_SHARE,
  };
  // Bun 1.3 leaves the buffer of `onread` empty, and Deno 2.7 lacks the option.
  if (tls === undefined) return connect(isBusy && !isBunOrDeno ? { ...place, onread: readsFor(stream) } : place);
  return connectTls({ ...tls(), ...place, servername: isIP(host) === 0 ? host : '' });
}

/** Lets a socket read into one buffer. Otherwise Node allocates an array for each read. */
function readsFor(stream: PeerSocket): OnReadOpts {
  const memory = new ArrayBuffer(READ_BYTES);
  return {
    buffer: new Uint8Array(memory),
    callback(count) {
      stream.receive(new Uint8Array(memory, 0, count));
      return true;
    },
  };
}

/** Returns an exponential backoff with jitter. */
function backOffMs(random: Random, tried: number): number {
  return Math.min(PEER_RETRY_MS_MAX, PEER_RETRY_MS_MIN * 2 ** tried) * (0.5 + random.uint32() / 2 ** 33);
}
