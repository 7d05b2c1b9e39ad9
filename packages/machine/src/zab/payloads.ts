/**
 * The txns and the snapshots of a machine on Zab (docs/reference/data-formats.md).
 *
 * A txn is one of these:
 *
 * - the byte `e1`, the time as a float64, and an entry
 * - `e2`, and `[format, configuration]`
 * - `e3`, which changes nothing. The bytes after it are ignored.
 *
 * A snapshot is a section with `[format, configuration]`, and then the machine's snapshot.
 */
import { concatBytes, formatConfig } from '@quorate/protocol/internal';
import { type Config, readConfig, type Snapshot } from '@quorate/zab/internal';
import { MachineError } from '../core/machine-error.js';
import { decodeFormatted, FORMAT } from '../core/state/records.js';
import { SectionReader, writeSections } from '../core/state/snapshot-format.js';
import { pack } from '../core/values/tokens.js';
import { TxnType } from '../operating/signatures.js';

const { ENTRY, CONFIG, NO_OP } = TxnType;

/** The size of the first byte and the time, which precede an entry. */
export const ENTRY_AT = 9;

export type Txn =
  | { readonly type: 'entry'; readonly entry: Uint8Array; readonly timeMs: number }
  | { readonly type: 'config'; readonly config: Config }
  | { readonly type: 'noOp' };

export function entryTxn(entry: Uint8Array, timeMs: number): Uint8Array {
  const payload = timedTxn(ENTRY, timeMs, entry.length);
  payload.set(entry, ENTRY_AT);
  return payload;
}

/** Nobody reads its time. That tells apart two histories which have both begun this epoch. */
export function noOpTxn(timeMs: number): Uint8Array {
  return timedTxn(NO_OP, timeMs, 0);
}

function timedTxn(type: number, timeMs: number, restBytes: number): Uint8Array {
  const payload = new Uint8Array(ENTRY_AT + restBytes);
  payload[0] = type;
  new DataView(payload.buffer).setFloat64(1, timeMs);
  return payload;
}

export function configTxn(config: Config): Uint8Array {
  return concatBytes([Uint8Array.of(CONFIG), packConfig(config)]);
}

/** @throws MachineError if no machine has written the bytes. */
export function decodeTxn(payload: Uint8Array): Txn {
  if (payload[0] === ENTRY && payload.length > ENTRY_AT) {
    const timeMs = new DataView(payload.buffer, payload.byteOffset).getFloat64(1);
    return { type: 'entry', entry: payload.subarray(ENTRY_AT), timeMs };
  }
  if (payload[0] === NO_OP) return { type: 'noOp' };
  const config = configInTxn(payload);
  if (config === undefined) throw new MachineError('WRONG_MACHINE', 'the log was not written by a machine');
  return { type: 'config', config };
}

export function configInTxn(payload: Uint8Array): Config | undefined {
  return payload[0] === CONFIG ? unpackConfig(payload.subarray(1), 'a configuration') : undefined;
}

/** Puts the members before the pieces of a machine. An abandoned result abandons these too. */
export function encodeSnapshot(config: Config | undefined, machine: Iterable<Uint8Array>): Iterable<Uint8Array> {
  const head = writeSections([[packConfig(config)]]);
  const rest = machine[Symbol.iterator]();
  const iterator: IterableIterator<Uint8Array> = {
    next: () => {
      const piece = head.next();
      return piece.done === true ? rest.next() : piece;
    },
    return: () => rest.return?.() ?? { done: true, value: undefined },
    [Symbol.iterator]: () => iterator,
  };
  return iterator;
}

/** @throws MachineError if no machine has written the bytes. */
export function decodeSnapshot({ pieces }: Pick<Snapshot, 'pieces'>): { config: Config | undefined; machine: readonly Uint8Array[] } {
  const reader = new SectionReader(pieces);
  const config = unpackConfig(concatBytes([...reader.section()]), 'the snapshot');
  return { config, machine: reader.rest() };
}

function packConfig(config: Config | undefined): Uint8Array {
  return pack([FORMAT, config === undefined ? '' : formatConfig(config)]);
}

function unpackConfig(bytes: Uint8Array, what: string): Config | undefined {
  return readConfig(String(decodeFormatted(bytes, what)[0]?.[1]));
}
