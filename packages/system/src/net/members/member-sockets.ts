/**
 * Authenticates the connections between instances, by certificates or by a shared secret. Both use
 * TLS, so no byte from a stranger reaches a parser of ours. With neither, the connections are plain
 * TCP.
 */
import { hkdfSync } from 'node:crypto';
import net, { type Server, type Socket, type TcpNetConnectOpts } from 'node:net';
import tls from 'node:tls';
import type { ServerAddress } from '@quorate/client/internal';
import { HostResolver } from '@quorate/connect';
import { PEER_CONNECT_TIMEOUT_MS } from '../limits.js';
import { PeerContext, type PeerTls } from '../peers/peer-tls.js';
import { isLoopback } from '../plain-address.js';
import type { Protection } from './port-options.js';

export interface MemberSockets {
  /** Creates a server that reports authenticated connections. */
  createServer(onSocket: (socket: Socket) => void): Server;
  /** Connects, and calls `onOpen` once the other end is authenticated. */
  connect(address: ServerAddress & Pick<TcpNetConnectOpts, 'lookup' | 'autoSelectFamily'>, onOpen: () => void): Socket;
}

/**
 * TLS with a pre-shared key and forward secrecy (RFC 7905). The version is 1.2, because in 1.3 a
 * server could ignore the key and present a certificate instead.
 */
const PSK_ONLY = { ciphers: 'ECDHE-PSK-CHACHA20-POLY1305', minVersion: 'TLSv1.2', maxVersion: 'TLSv1.2' } as const;

/**
 * The name of the key that ignores blanks, line ends and a byte-order mark around the secret. A
 * server offers it as its hint (RFC 4279, section 5.2). Release 0.10.0 relies on that.
 */
const TRIMMED = 'quorate trimmed';

/** The addresses of instances change, so their host names prove nothing. */
const ANY_HOST = { checkServerIdentity: () => undefined };

/** @throws TypeError if the certificates cannot be used, or this runtime cannot use a secret. */
export function memberSockets(options: Protection): MemberSockets {
  const { createServer, connect } = authenticatedSockets(options);
  const { lookup } = new HostResolver();
  return { createServer, connect: (address, onOpen) => connect({ ...address, lookup, autoSelectFamily: true }, onOpen) };
}

function authenticatedSockets({ tls: certificates, secret, insecurePeers = false }: Protection): MemberSockets {
  if (certificates !== undefined) return withCertificates(certificates);
  if (secret !== undefined) return withSecret(secret);
  return {
    createServer: (onSocket) => net.createServer(onSocket),
    connect(address, onOpen) {
      if (!insecurePeers && !isLoopback(address.host)) throw new Error('other computers need secret, tls or insecurePeers');
      return net.connect(address, onOpen);
    },
  };
}

function withCertificates(certificates: PeerTls): MemberSockets {
  const context = new PeerContext(certificates);
  return {
    createServer: (onSocket) => context.server((options) => tls.createServer(options, onSocket)),
    connect: (address, onOpen) => tls.connect({ ...address, ...context.dialOptions(), ...ANY_HOST }, onOpen),
  };
}

function withSecret(secret: string): MemberSockets {
  if (!tls.getCiphers().includes(PSK_ONLY.ciphers.toLowerCase()))
    throw new TypeError(
      'secret needs TLS with pre-shared keys, which this runtime lacks (as Deno and Bun 1.3 do): give tls instead, or run on Node',
    );
  const key = { psk: keyOf(secret.trim()), identity: TRIMMED };
  const client = { secureContext: tls.createSecureContext({ ...PSK_ONLY, ca: [] }), pskCallback: () => key };
  const server = { ...PSK_ONLY, pskIdentityHint: TRIMMED, handshakeTimeout: PEER_CONNECT_TIMEOUT_MS };
  return {
    createServer: (onSocket) => tls.createServer({ ...server, pskCallback: () => key.psk }, onSocket),
    connect: (address, onOpen) => tls.connect({ ...address, ...client, ...ANY_HOST }, onOpen),
  };
}

function keyOf(secret: string): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, '', 'quorate joinEnsemble', 32));
}
