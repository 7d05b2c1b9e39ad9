/** The durable identity of an instance (docs/reference/data-formats.md). */
import type { Random } from '@quorate/ports';
import type { Sid } from '@quorate/server';
import { readConfig } from '@quorate/zab/internal';
import { type Check, isBoolean, isCount, isString, listOf, oneOf, optional, parsed, recordOf, type Shape } from './shape.js';
import { TERMS_MAX, type Term } from './timeline.js';

export interface Identity {
  /** The name of the service. */
  readonly name: string;
  /** A random id. It stands for one store, so a removed instance draws a new one. */
  readonly id: string;
  /** The instance that may found an ensemble with this one. */
  readonly nominee?: string | undefined;
  /** The id of the ensemble. It is provisional until the instance is admitted. */
  readonly ensemble?: string | undefined;
  readonly admission?: Admission | undefined;
  /**
   * The text of the configuration with which this instance was admitted or founded the ensemble. A
   * greeting has the newest configuration that its sender knows instead.
   */
  readonly config?: string | undefined;
  /** True once this instance may hold data. It then never founds, and an empty store is lost. */
  readonly isFounded?: boolean | undefined;
  /** The latest epochs of the store's history. */
  readonly terms?: readonly Term[] | undefined;
  /** The ensembles that were given up in favour of this instance's. */
  readonly abandoned?: readonly string[] | undefined;
  /**
   * The fate of a store that does not belong to the ensemble. An OUTDATED store is set aside at the
   * next admission. An INHERITED store is yet to become the first store of a recovered ensemble.
   */
  readonly store?: 'OUTDATED' | 'INHERITED' | undefined;
  /** The name of the backup that the directory holds, until the instance has data. */
  readonly backup?: string | undefined;
  /** The name of the backup from which the ensemble was founded. */
  readonly origin?: string | undefined;
}

interface Admission {
  readonly sid: Sid;
  /** The version of a configuration that gives this sid to this instance. */
  readonly version: number;
}

export const ABANDONED_MAX = 16;

export function randomId(random: Random): string {
  const digits = (): string => random.uint32().toString(16).padStart(8, '0');
  return digits() + digits();
}

export const isId: Check = (value) => typeof value === 'string' && /^[\da-f]{16}$/.test(value);

export const IDENTITY: Shape<Identity> = {
  name: isString,
  id: isId,
  nominee: optional(isId),
  ensemble: optional(isId),
  admission: optional(recordOf<Admission>({ sid: Number.isInteger, version: Number.isSafeInteger })),
  config: optional(isString),
  isFounded: optional(isBoolean),
  terms: optional(
    listOf(recordOf<Term>({ epoch: isCount, base: isCount, wallMs: Number.isSafeInteger, nonce: isCount, isWarm: isBoolean }), TERMS_MAX),
  ),
  abandoned: optional(listOf(isId, ABANDONED_MAX)),
  store: optional(oneOf('OUTDATED', 'INHERITED')),
  backup: optional(isString),
  origin: optional(isString),
};

/** Parses JSON. Returns undefined unless it is an identity. */
export function parseIdentity(text: string): Identity | undefined {
  const identity = parsed(text, IDENTITY);
  return identity?.config === undefined || readConfig(identity.config) !== undefined ? identity : undefined;
}
