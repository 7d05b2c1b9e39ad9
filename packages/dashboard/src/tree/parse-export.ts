/** Reads the file of an export. The page uses this too, so it needs nothing of Node. */
import { fileText } from '@quorate/protocol/internal';

/** @throws Error that names the file. */
export function parseExport(bytes: Uint8Array, name: string): unknown {
  const text = fileText(bytes, name);
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new Error(`${name} must be JSON in UTF-8: ${(cause as Error).message}`, { cause });
  }
}
