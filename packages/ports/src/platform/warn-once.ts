/** Warnings of a mistake that a program may repeat at every call. */
import { logTo } from './log-to.js';
import { platformWarning } from './platform-warning.js';

/** The most facts of one owner. It bounds the memory for names that a program generates. */
const FACTS_MAX = 1_000;

export interface WarningLogger {
  warn(fields: object, message: string): void;
}

const PROCESS: WarningLogger = { warn: (_fields, message) => platformWarning(message) };

const reported = new WeakMap<object, Set<string>>();

/**
 * Warns, unless this logger has been told that fact before.
 *
 * @param logger the warnings of the process if undefined.
 */
export function warnOnce(logger: WarningLogger | undefined, fact: string, fields: object, message: string): void {
  if (isFirst(logger ?? PROCESS, fact)) logTo(logger ?? PROCESS, 'warn', fields, message);
}

/** Returns true the first time that it gets this owner with this fact. */
function isFirst(owner: object, fact: string): boolean {
  const facts = reported.get(owner) ?? new Set();
  if (facts.has(fact) || facts.size >= FACTS_MAX) return false;
  reported.set(owner, facts.add(fact));
  return true;
}
