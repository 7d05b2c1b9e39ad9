/** Finds out if a port lets a caller in, without the retries and timeouts of a client. */
import { connect } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import { type ConnectRequest, encodeClientMessage, NO_ZXID } from '@quorate/protocol';

export const CONNECT_REQUEST: ConnectRequest = {
  kind: 'connect',
  protocolVersion: 0,
  lastZxidSeen: NO_ZXID,
  timeOut: 10_000,
  sessionId: 0n,
  passwd: new Uint8Array(16),
  readOnly: false,
};

/** The first bytes of a client. */
export const CLIENT_GREETING = encodeClientMessage(CONNECT_REQUEST);

/** Returns the first bytes of a server on an election port: who it is, and an outdated vote. */
export function electionGreeting(sid: number, address: string): Uint8Array {
  const header = Buffer.alloc(20);
  header.writeBigInt64BE(-65_536n);
  header.writeBigInt64BE(BigInt(sid), 8);
  header.writeInt32BE(address.length, 16);
  // The length, the state LOOKING, the leader, its zxid, two epochs, and version 1 of the message.
  const vote = Buffer.alloc(44);
  vote.writeInt32BE(40);
  vote.writeBigInt64BE(BigInt(sid), 8);
  vote.writeInt32BE(1, 40);
  return Buffer.concat([header, Buffer.from(address), vote]);
}

/** The first byte of a TLS alert, which a port may send to a plain caller. */
const TLS_ALERT = 0x15;

/**
 * Sends a greeting to a port on 127.0.0.1. Resolves with true if it is answered, and with false if
 * the connection is closed first.
 *
 * @param tls undefined for a plain connection.
 */
export function isAdmitted(port: number, greeting: Uint8Array, tls?: ConnectionOptions): Promise<boolean> {
  const place = { host: '127.0.0.1', port };
  const socket = tls === undefined ? connect(place) : connectTls({ ...place, ...tls });
  socket.write(greeting);
  return new Promise<boolean>((resolve) => {
    socket.on('data', (chunk: Buffer) => resolve(chunk[0] !== TLS_ALERT));
    socket.on('error', () => {});
    socket.on('close', () => resolve(false));
  }).finally(() => socket.destroy());
}
