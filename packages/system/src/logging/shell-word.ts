import { system } from '../system.js';

/** Returns a text as one word of a shell's command line. */
export function shellWord(text: string): string {
  if (!system().hasPosixShell) return /^[\w+=:./\\-]+$/.test(text) ? text : `"${text.replaceAll('"', '""')}"`;
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
