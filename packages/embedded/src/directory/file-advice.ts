/** The ways on for a directory of `file:`. The server's error and the commands name the same. */

import { join, resolve } from 'node:path';
import { shellWord } from '@quorate/system/internal';
import { STORE } from '../join/instance-files.js';
import { NEXT_STORE } from './directory-place.js';

/** Returns the place as one word of a command line. */
export function fileWord(directory: string): string {
  return shellWord(`file:${resolve(directory)}`);
}

export function damageAdvice(directory: string): string {
  return `To go on without the writes after the damage, and keep the original, run: quorate recover ${fileWord(directory)}`;
}

export function restoreAdvice(directory: string): string {
  return `To go on from a backup, and lose all later writes, move ${join(directory, STORE)} away, and run: quorate restore BACKUP ${fileWord(directory)}`;
}

export function interruptionAdvice(directory: string, command: keyof typeof NEXT_STORE): string {
  const fault = `${directory} has no store, because quorate ${command} has not finished`;
  if (command === 'recover') return `${fault}. Run it again: quorate recover ${fileWord(directory)}`;
  return `${fault}. To begin without data, delete ${join(directory, NEXT_STORE.restore)}. Or run it again: quorate restore BACKUP ${fileWord(directory)}`;
}
