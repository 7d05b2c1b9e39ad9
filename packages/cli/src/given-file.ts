/** Reads the files that a command is given, unless they would not fit into its memory. */
import { constants } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import type { Readable } from 'node:stream';
import type { MemoryLimits } from '@quorate/ports/internal';

const MIB = 2 ** 20;

/** The size of the largest key, secret or configuration. A larger file is named by mistake. */
export const SMALL_FILE_BYTES_MAX = 16 * MIB;

/** The heap that a command needs besides its input. */
const BASE_BYTES = 24 * MIB;
/** The heap of the parts of parsed JSON, without their characters. */
const BYTES_OF = { object: 64, string: 24, item: 8 } as const;

const [QUOTE, BACKSLASH, COMMA, COLON, BRACKET, BRACE] = Buffer.from('"\\,:[{');
/** The lowest first byte of a character beyond Latin-1. With one, a string takes twice the heap. */
const WIDE = 0xc4;

/** @throws Error if the file cannot be read, or is too large. */
export function readSmallFile(path: string): Buffer {
  const { size } = statSync(path);
  if (size > SMALL_FILE_BYTES_MAX)
    throw new Error(`${path} has ${size} bytes, and such a file has at most ${SMALL_FILE_BYTES_MAX}: check its name`);
  return readFileSync(path);
}

/**
 * Reads the JSON of an export to its end.
 *
 * @throws Error if this process could not parse so much.
 */
export async function readExport(input: Readable, name: string, { heapBytes, containerBytes }: MemoryLimits): Promise<Buffer> {
  const inParts = 'export and import the subtree in parts';
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of input as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length > constants.MAX_STRING_LENGTH) throw new Error(`${name} is longer than a text can be in Node: ${inParts}`);
    // The bytes, their text and its values are all in memory at once.
    if (3 * length > containerBytes) throw new Error(`${name} takes over a third of the memory: use a larger container, or ${inParts}`);
    chunks.push(chunk);
  }
  const bytes = Buffer.concat(chunks);
  const neededBytes = BASE_BYTES + heapToParse(bytes);
  if (neededBytes <= heapBytes) return bytes;
  const fact = `${name} has ${Math.ceil(length / MIB)} MiB, which is too much for a heap of ${Math.round(heapBytes / MIB)} MiB`;
  throw new Error(`${fact}: set NODE_OPTIONS=--max-old-space-size=${Math.ceil((1.5 * neededBytes) / MIB)}, or ${inParts}`);
}

/** Estimates the heap of a text of JSON and of its values together. */
export function heapToParse(json: Uint8Array): number {
  let bytes = 0;
  let textWidth = 1;
  for (let at = 0; at < json.length; at++) {
    if (json[at] === BRACE || json[at] === BRACKET) bytes += BYTES_OF.object;
    else if (json[at] === COMMA) bytes += BYTES_OF.item;
    else if (json[at] === QUOTE) {
      const from = at;
      let width = 1;
      for (at++; at < json.length && json[at] !== QUOTE; at++) {
        if (json[at] === BACKSLASH) at++;
        else if ((json[at] as number) >= WIDE) textWidth = width = 2;
      }
      // Objects share the names of their fields.
      if (json[at + 1] !== COLON) bytes += BYTES_OF.string + width * (at - from);
    }
  }
  return bytes + textWidth * json.length;
}
