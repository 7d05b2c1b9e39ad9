/** The file in which a host of `file:` tells the next one which sessions it has not heard. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { SilenceRecord } from '@quorate/server/internal';
import { ignoringErrors, removeFile } from '@quorate/system/internal';
import { isCount, listOf, parsed, recordOf } from '../join/core/shape.js';

const FORMAT = 1;

interface StoredSilences extends Omit<SilenceRecord, 'silences'> {
  readonly format: typeof FORMAT;
  readonly silences: readonly { readonly session: string; readonly silentMs: number }[];
}

const STORED = {
  format: (value: unknown) => value === FORMAT,
  epoch: isCount,
  wallMs: Number.isFinite,
  uptimeMs: Number.isFinite,
  silences: listOf(recordOf({ session: (value) => typeof value === 'string' && /^-?\d+$/.test(value), silentMs: Number.isFinite })),
};

/** Returns undefined if the file is missing or unusable. Every silence then begins anew. */
export function readSilences(path: string): SilenceRecord | undefined {
  const stored = ignoringErrors(() => parsed<StoredSilences>(readFileSync(path, 'utf8'), STORED));
  return stored && { ...stored, silences: stored.silences.map(({ session, silentMs }) => [BigInt(session), silentMs]) };
}

/**
 * Removes the old record, and writes the new one if the disk has room. Nothing is flushed, because
 * no holder of a session survives a loss of power.
 *
 * @throws the error of the file system if the old record stays.
 */
export function storeSilences(path: string, record: SilenceRecord): void {
  removeFile(path);
  const silences = record.silences.map(([session, silentMs]) => ({ session: String(session), silentMs }));
  if (silences.length > 0)
    ignoringErrors(() => writeFileSync(path, JSON.stringify({ format: FORMAT, ...record, silences } satisfies StoredSilences)));
}
