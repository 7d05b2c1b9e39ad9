/** The errors that stop a server, with the step that its operator can take. */
import { InvariantError } from '@quorate/protocol/internal';
import { VotersAbandonedError } from '@quorate/server/internal';
import type { ServerConfig } from './config/server-config.js';

const BEGIN_ANEW =
  'If it is a member of a larger ensemble, name the others in its zoo.cfg, or start it with join, or --join. ' +
  'If a new server is to begin in an empty directory, without any earlier write, say so once by a file named initialize in it, or by autocreate: true, or by --create';

/** Returns the error of an only voter that has lost its store. */
export function lostStoreError({ dataDir = 'the store' }: ServerConfig, advice = BEGIN_ANEW): Error {
  return new Error(
    `${dataDir} cannot be served alone: it is empty (is it mounted?) or damaged; quorate doctor ${dataDir} says more. ${advice}`,
  );
}

/** Adds to an error of the core what only this package knows: options, flags and commands. */
export function addAdvice(error: Error, { dataDir }: ServerConfig): void {
  if (error instanceof VotersAbandonedError)
    error.message +=
      '. Name them in its zoo.cfg; only if they are lost for ever, go on without them, and without the writes that only they have, by abandonVoters, or --abandon-voters';
  // If a txn in the log is the cause, every restart will fail here too.
  if (error instanceof InvariantError && dataDir !== undefined) error.message += `: quorate doctor ${dataDir} says what to do`;
}
