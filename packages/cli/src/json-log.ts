/** A server log with one line of JSON per event. Its reader may be slow, stall or go away. */
import type { Writable } from 'node:stream';
import type { Logger } from '@quorate/node';
import { isError, printable } from '@quorate/ports/internal';

/** The buffer limit for a slow reader, in bytes. Lines are dropped while it is exceeded. */
const WAITING_BYTES_MAX = 1024 * 1024;

/**
 * Returns a logger that writes to `stream`. After lines were dropped, the next line reports how
 * many. That field is `linesLost`.
 */
export function jsonLog(stream: Writable): Logger {
  let dropped = 0;
  const write = (level: string, fields: object, message: string): void => {
    if (isStalled(stream)) {
      dropped++;
      return;
    }
    const lost = dropped === 0 ? {} : { linesLost: dropped };
    dropped = 0;
    stream.write(`${printable(JSON.stringify({ time: new Date().toISOString(), level, ...lost, ...fields, message }, plain))}\n`);
  };
  return {
    info: (fields, message) => write('info', fields, message),
    warn: (fields, message) => write('warn', fields, message),
    error: (fields, message) => write('error', fields, message),
  };
}

/** Returns true if lines must be dropped, because the reader of the stream is too far behind. */
export function isStalled(stream: Writable): boolean {
  return stream.writableLength > WAITING_BYTES_MAX;
}

/** Serializes errors, which `JSON.stringify` would otherwise print as `{}`. */
function plain(_key: string, value: unknown): unknown {
  return isError(value) ? { name: value.name, message: value.message } : value;
}
