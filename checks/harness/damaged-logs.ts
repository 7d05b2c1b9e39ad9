/** Damages the log in the directory of a store. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Overwrites the first byte of a text in the log. */
export function damageLogAt(directory: string, text: string): void {
  const file = segmentsIn(directory).find((each) => readFileSync(each).includes(text));
  if (file === undefined) throw new Error(`the log in ${directory} does not have ${text}`);
  const bytes = readFileSync(file);
  bytes[bytes.indexOf(text)] = 0xff;
  writeFileSync(file, bytes);
}

/** Deletes the whole log. Only a leader can repair that. */
export function deleteLog(directory: string): void {
  for (const file of segmentsIn(directory)) rmSync(file);
}

function segmentsIn(directory: string): string[] {
  return readdirSync(directory).flatMap((name) => (name.startsWith('segment') ? join(directory, name) : []));
}
