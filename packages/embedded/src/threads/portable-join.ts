/** Splits the options of `joinEnsemble` into data for the server's thread, and what stays here. */
import type { TlsIdentity } from '@quorate/connect';
import { checkSignal } from '@quorate/protocol/internal';
import { joinEnsemble } from '../join/join-ensemble.js';
import type { JoinOptions } from '../join/join-options.js';
import type { PortableJoin } from './messages.js';

export interface SplitJoin {
  readonly portable: PortableJoin;
  /** The `current` function of each entry in `portable.renewable`. */
  readonly renewals: readonly (() => TlsIdentity)[];
}

/** @throws TypeError if an option is invalid, or is a function that the server would call. */
export async function splitJoin(given: JoinOptions): Promise<SplitJoin> {
  const { signal, resolve } = given;
  checkSignal(signal);
  // With an aborted signal, `joinEnsemble` only validates.
  const aborted = AbortSignal.abort();
  await joinEnsemble({ ...given, signal: aborted }).catch((error) => {
    if (error !== aborted.reason) throw error;
  });
  const renewable: string[][] = [];
  const renewals: (() => TlsIdentity)[] = [];
  const copy = (value: unknown, path: string[]): unknown => {
    if (typeof value === 'function')
      throw new TypeError(`join.${path.join('.')} cannot be a function, because the server runs in another thread: leave it out`);
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
    if (Array.isArray(value)) return value.map((item, index) => copy(item, [...path, String(index)]));
    const { current, ...fields } = value as Record<string, unknown>;
    if (typeof current === 'function') {
      renewable.push(path);
      renewals.push(() => current.call(value));
    }
    return Object.fromEntries(Object.entries(fields).map(([key, field]) => [key, copy(field, [...path, key])]));
  };
  const staying = { logger: undefined, client: undefined, signal: undefined, resolve: undefined };
  const options = copy({ ...given, ...staying }, []) as JoinOptions;
  return { portable: { options, renewable, hasResolver: resolve !== undefined && typeof given.members === 'string' }, renewals };
}
