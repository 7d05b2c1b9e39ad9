/** The durable identity of an instance, and the greeting in which it describes itself to others. */
import { randomBytes } from 'node:crypto';
import type { Sid } from '@quorate/server';
import { readConfig } from '@quorate/zab';
import { isAddress } from './instance-address.js';

export interface Identity {
  /** The name of the service. */
  readonly name: string;
  /** A random id. It stands for one store, so a removed instance draws a new one. */
  readonly id: string;
  /** The instance that may found an ensemble with this one. */
  readonly nominee?: string | undefined;
  /** The id of the first ensemble that this instance has seen. It never changes. */
  readonly ensemble?: string | undefined;
  readonly admission?: Admission | undefined;
  /**
   * The text of the configuration with which this instance was admitted or founded the ensemble. A
   * greeting has the newest configuration that its sender knows instead.
   */
  readonly config?: string | undefined;
  /** True once the ensemble is known to have a history. An empty store is then a lost one. */
  readonly isFounded?: boolean | undefined;
}

interface Admission {
  readonly sid: Sid;
  /** The version of a configuration that gives this sid to this instance. */
  readonly version: number;
}

/** A LEAVING instance gives up its vote. A CLOSING instance has also closed its sessions. */
export type Phase = 'RUNNING' | 'LEAVING' | 'CLOSING';

/** The ids of the members for which the leader plans no further change. */
export interface Settled {
  readonly staying: readonly string[];
  readonly leaving: readonly string[];
}

/** The first message in each direction of a connection between instances. */
export interface Greeting extends Identity {
  readonly address: string;
  readonly phase: Phase;
  /** The addresses of the instances that reply to the sender. */
  readonly contacts: readonly string[];
  /** Present only in the greeting of a leader that has no change to make. */
  readonly settled?: Settled | undefined;
  /** True if the caller continues the connection as a channel of Zab. */
  readonly opensChannel?: boolean | undefined;
}

export function randomId(): string {
  return randomBytes(8).toString('hex');
}

/** Parses JSON. Returns undefined unless it is an identity. */
export function parseIdentity(text: string): Identity | undefined {
  return parsed<Identity>(text, IDENTITY);
}

/** Parses JSON. Returns undefined unless it is a greeting. Later releases may add fields. */
export function parseGreeting(text: string): Greeting | undefined {
  return parsed<Greeting>(text, GREETING);
}

type Check = (value: unknown) => boolean;
type Shape<T> = Readonly<Record<keyof T, Check>>;

const isString: Check = (value) => typeof value === 'string';
const isBoolean: Check = (value) => typeof value === 'boolean';
const isId: Check = (value) => typeof value === 'string' && /^[\da-f]{16}$/.test(value);

const IDENTITY: Shape<Identity> = {
  name: isString,
  id: isId,
  nominee: optional(isId),
  ensemble: optional(isId),
  admission: optional(recordOf<Admission>({ sid: Number.isInteger, version: Number.isSafeInteger })),
  config: optional((value) => typeof value === 'string' && readConfig(value) !== undefined),
  isFounded: optional(isBoolean),
};

const GREETING: Shape<Greeting> = {
  ...IDENTITY,
  address: isAddress,
  phase: (value) => value === 'RUNNING' || value === 'LEAVING' || value === 'CLOSING',
  contacts: listOf(isAddress),
  settled: optional(recordOf<Settled>({ staying: listOf(isId), leaving: listOf(isId) })),
  opensChannel: optional(isBoolean),
};

function parsed<T>(text: string, shape: Shape<T>): T | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return recordOf(shape)(value) ? (value as T) : undefined;
  } catch {
    return undefined;
  }
}

function optional(check: Check): Check {
  return (value) => value === undefined || check(value);
}

function listOf(check: Check): Check {
  return (value) => Array.isArray(value) && value.every(check);
}

function recordOf<T>(shape: Shape<T>): Check {
  const fields = Object.entries<Check>(shape);
  return (value) => typeof value === 'object' && value !== null && fields.every(([name, check]) => check(Reflect.get(value, name)));
}
