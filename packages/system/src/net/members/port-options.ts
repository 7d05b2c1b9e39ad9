/** The options of the port between the instances of a service, or the replicas of a machine. */
import { checkBoolean, checkText, type OptionRule } from '@quorate/protocol/internal';
import type { PeerTls } from '../peers/peer-tls.js';
import { isLoopback } from '../plain-address.js';
import { parseAddress } from './member-address.js';

const SECRET_LENGTH_MIN = 32;

/** The options that keep strangers away from the port. */
export interface Protection {
  readonly secret?: string | undefined;
  readonly tls?: PeerTls | undefined;
  readonly insecurePeers?: boolean | undefined;
}

export interface PortOptions extends Protection {
  readonly listen: string;
  readonly bindHost?: string | undefined;
}

export const PORT_RULES: Readonly<Record<Exclude<keyof PortOptions, 'listen'>, OptionRule>> = {
  secret: checkSecret,
  tls: checkTls,
  insecurePeers: checkBoolean,
  bindHost: checkText,
};

/** @throws TypeError if the port would be open to strangers. */
export function checkProtection({ listen, bindHost = parseAddress(listen).host, secret, tls, insecurePeers }: PortOptions): void {
  if (secret !== undefined && tls !== undefined) throw new TypeError('secret and tls exclude each other: give one of them');
  if (secret === undefined && tls === undefined && insecurePeers !== true && !isLoopback(bindHost))
    throw new TypeError(
      `any computer that reaches ${bindHost} could join: give secret or tls, or insecurePeers: true if the network is trusted`,
    );
}

/** Checks the secret without repeating it in the message. */
function checkSecret(name: string, value: unknown): void {
  if (typeof value !== 'string' || value.length < SECRET_LENGTH_MIN)
    throw new TypeError(`${name} must be a random string of at least ${SECRET_LENGTH_MIN} characters, as from openssl rand -hex 32`);
}

function checkTls(name: string, value: unknown): void {
  const { key, cert, ca } = Object(value) as Partial<PeerTls>;
  if (![key, cert, ca].every((pem) => (pem?.length ?? 0) > 0)) throw new TypeError(`${name} must have key, cert and ca, as PEM`);
}
