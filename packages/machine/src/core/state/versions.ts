/** The first state of a machine, and the way from one of its versions to another. */
import { finish, type Steps } from '@quorate/protocol/internal';
import { type Machine, takesPending, versionsOf } from '../definition.js';
import { MachineError, messageOf } from '../machine-error.js';
import type { Pending } from '../pending.js';
import { copyState } from '../values/state-codec.js';
import type { Ledger } from './ledger.js';
import { PendingActs } from './pending-acts.js';

/** The key under which the test kit adds a `Migrator` to a definition. */
export const MIGRATOR = Symbol.for('quorate.migrator');

/** Calls `migrate` in place of the replica. Unless it `isGiven`, `pending` is only to be read. */
export type Migrator = (state: unknown, pending: Pending, call: Occasion & { readonly isGiven: boolean }) => unknown;

interface Occasion {
  /** False if the version begins with this migration; true for a test, or for a query. */
  readonly isTrial: boolean;
}

interface Manner extends Occasion {
  /** True if `migrate` gets the state itself, and its result is not copied either. */
  readonly isInPlace?: boolean | undefined;
}

interface Migrated {
  readonly state: unknown;
  readonly ledger: Ledger;
}

/** Returns a copy, because `initial` may return the same object to several replicas. */
export function initialOf(machine: Machine): unknown {
  const state = machine.initial();
  if (typeof state !== 'object' || state === null)
    throw new TypeError(`initial of machine ${machine.name} must return an object that commands can change, such as { value: 0 }`);
  return finish(copyState(machine, state));
}

/** @throws MachineError unless the code has the version that the log names. */
export function versionOf(newest: Machine, name: string, version: number): Machine {
  if (name !== newest.name) throw new MachineError('WRONG_MACHINE', `the log belongs to machine ${name}, not to ${newest.name}`);
  const machine = versionsOf(newest).find((each) => each.version === version);
  if (machine !== undefined) return machine;
  const fact = `the log of ${name} needs version ${version}`;
  const needed = `the definition of version ${version}`;
  if (version > newest.version)
    throw new MachineError('WRONG_VERSION', `${fact}; this code is too old, with version ${newest.version}: deploy ${needed}`);
  const later = `To drop it, wait until status.version of this replica is ${newest.version}, and stop it by close(), which stores a snapshot`;
  throw new MachineError('WRONG_VERSION', `${fact}; give, as previous, ${needed}. ${later}`);
}

/** Converts a state, and what waits in its ledger, to a later version. The ledger is kept. */
export function* migrate(from: Migrated & { readonly machine: Machine }, to: Machine, manner: Manner): Steps<Migrated> {
  const { version } = from.machine;
  let migrated: Migrated = { state: manner.isInPlace ? from.state : yield* copyState(from.machine, from.state), ledger: from.ledger };
  for (const next of versionsOf(to)) {
    if (next.version <= version || next.migrate === undefined) continue;
    try {
      migrated = yield* migrateOnce(migrated, next, manner);
    } catch (cause) {
      const fact = `the migration of ${next.name} to version ${next.version} failed: ${messageOf(cause)}`;
      throw new MachineError('FAILED', `${fact}. Repair migrate, and start the replica again`, { cause });
    }
  }
  return migrated;
}

function* migrateOnce(
  { state, ledger }: Migrated,
  next: Machine & { readonly [MIGRATOR]?: Migrator },
  { isTrial, isInPlace }: Manner,
): Steps<Migrated> {
  // In a version that has begun before format 3, `migrate` gets only the state.
  const isGiven = takesPending(next) && (isTrial || ledger.keepsPending);
  const migrator = next[MIGRATOR];
  if (!isGiven && migrator === undefined) {
    const converted = next.migrate?.(state) ?? noState();
    return { state: isInPlace ? converted : yield* copyState(next, converted), ledger };
  }
  const acts = new PendingActs(ledger);
  const pending = yield* acts.show();
  const converted = migrator === undefined ? next.migrate?.(state, pending) : migrator(state, pending, { isTrial, isGiven });
  // The former state is spoilt now, so nobody may get a turn in which to look at it.
  if (isInPlace) return { state: converted ?? noState(), ledger: isGiven ? finish(acts.rebuild(pending)) : ledger };
  return { state: yield* copyState(next, converted ?? noState()), ledger: isGiven ? yield* acts.rebuild(pending) : ledger };
}

function noState(): never {
  throw new TypeError('migrate must return the new state');
}
