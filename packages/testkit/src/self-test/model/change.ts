/** The configurations of a scope with a change. A txn's content says whether it sets one. */
import { decodeUtf8, encodeUtf8, formatConfig } from '@quorate/protocol/internal';
import { type Config, type ConfigReader, readConfig } from '@quorate/zab/internal';
import type { Scope } from './scope.js';
import type { ModelTxn } from './store.js';

/** The content of the txn that records the first voters. An ordinary txn follows it. */
const RECORD = 0;
/** The content of the first txn that is proposed during the search. */
const CHANGE = 2;

/** Returns the configuration of the servers' files. */
export function initialConfig({ servers, change }: Scope): Config {
  return { version: 0, voters: change?.from ?? Array.from({ length: servers }, (_, i) => i + 1) };
}

/** Returns the configuration that is in force after these txns. */
export function configAfter(scope: Scope, entries: readonly ModelTxn[]): Config {
  const entry = entries.findLast(({ content }) => configOf(scope, content) !== undefined);
  return { ...(configOf(scope, entry?.content) ?? initialConfig(scope)), version: entry?.zxid ?? 0 };
}

function configOf({ change }: Scope, content: number | undefined): Config | undefined {
  if (change === undefined || (content !== RECORD && content !== CHANGE)) return undefined;
  return { version: 0, voters: content === RECORD ? change.from : change.to };
}

/** Returns the bytes of a snapshot: the number of its txns, and their last configuration. */
export function snapshotBytes(scope: Scope, entries: readonly ModelTxn[]): Uint8Array {
  const text = scope.change === undefined || entries.length === 0 ? '' : formatConfig(configAfter(scope, entries));
  return Uint8Array.of(entries.length, ...encodeUtf8(text));
}

export function configReader(scope: Scope): ConfigReader {
  return {
    inTxn: ([content]) => configOf(scope, content),
    inSnapshot: ({ pieces: [bytes] }) => bytes && readConfig(decodeUtf8(bytes, 1)),
  };
}
