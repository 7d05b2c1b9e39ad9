/** Reads the file of an export. The page uses this too, so it needs nothing of Node. */

/**
 * Parses JSON in UTF-8, or in UTF-16 with a byte order mark, as PowerShell's `>` writes it.
 *
 * @throws Error that names the file.
 */
export function parseExport(bytes: Uint8Array, name: string): unknown {
  const [first, second] = bytes;
  const encoding = first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  try {
    return JSON.parse(new TextDecoder(encoding, { fatal: true }).decode(bytes));
  } catch (cause) {
    throw new Error(`${name} must be JSON in UTF-8: ${(cause as Error).message}`, { cause });
  }
}
