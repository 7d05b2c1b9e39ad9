/** The steps of a property test of transports, as plain data that can be shrunk and printed. */
import { checkNames, checkOption, checkWhole } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/zab';

/** One step among servers 1, 2 and 3. Any list of steps is valid, so shrinking can drop any. */
export type TransportStep =
  /**
   * Sends `count` messages (1 if absent), after opening a channel if `from` has none to `to`. It
   * does not wait. A message has up to 4 MiB, or `payloadBytesMax`.
   */
  | { readonly type: 'send'; readonly from: Sid; readonly to: Sid; readonly bytes: number; readonly count?: number }
  /** Closes that channel, or sends a notification. */
  | { readonly type: 'close' | 'notify'; readonly from: Sid; readonly to: Sid }
  /** Stops the transport, mends the medium, and starts a new transport. */
  | { readonly type: 'restart'; readonly server: Sid }
  /** Breaks the medium, in one of the world's `breaks` if it has some. */
  | { readonly type: 'break'; readonly how?: string }
  /** Repairs the medium, or lets the world settle. */
  | { readonly type: 'mend' | 'wait' };

export const SIDS: readonly Sid[] = [1, 2, 3];
export const STEP_BYTES_MAX = 4 * 1024 * 1024;
const COUNT_MAX = 10_000;

const FIELDS: Readonly<Record<TransportStep['type'], readonly string[]>> = {
  send: ['from', 'to', 'bytes', 'count'],
  close: ['from', 'to'],
  notify: ['from', 'to'],
  restart: ['server'],
  break: ['how'],
  mend: [],
  wait: [],
};

/** Throws a TypeError unless the option is a list of steps. A misspelt one would test nothing. */
export function checkSteps(option: string, steps: unknown): void {
  checkOption(Array.isArray(steps), option, 'an array', steps);
  for (const [index, step] of (steps as TransportStep[]).entries()) {
    const name = `${option}[${index}]`;
    checkOption(Object.hasOwn(FIELDS, step?.type), `${name}.type`, `one of ${Object.keys(FIELDS).join(', ')}`, step?.type);
    const fields = FIELDS[step.type];
    checkNames(name, step, ['type', ...fields]);
    for (const field of ['from', 'to', 'server'])
      if (fields.includes(field)) checkWhole(`${name}.${field}`, Reflect.get(step, field), 1, SIDS.length);
    if ('to' in step) checkOption(step.to !== step.from, `${name}.to`, 'another server than from', step.to);
    if (step.type !== 'send') continue;
    checkWhole(`${name}.bytes`, step.bytes, 0, STEP_BYTES_MAX);
    checkWhole(`${name}.count`, step.count ?? 1, 1, COUNT_MAX);
  }
}

/** Returns the number of steps, with one for each message. */
export function lengthOf(steps: readonly TransportStep[]): number {
  return steps.reduce((sum, step) => sum + (step.type === 'send' ? (step.count ?? 1) : 1), 0);
}

/** Yields the lists that are simpler than this one, the boldest first. */
export function* simplerSteps(steps: readonly TransportStep[]): Generator<readonly TransportStep[]> {
  for (const step of steps) if (steps.length > 1) yield [step];
  if (steps.some((step) => step.type === 'send' && step.bytes > 0))
    yield steps.map((step) => (step.type === 'send' ? { ...step, bytes: 0 } : step));
  for (let length = steps.length >> 1; length > 0; length >>= 1)
    for (let start = 0; start < steps.length; start += length) yield steps.toSpliced(start, length);
  for (const [index, step] of steps.entries()) {
    if (step.type !== 'send') continue;
    const { count = 1, ...single } = step;
    if (count > 1) yield steps.with(index, single);
    for (const fewer of smaller(count)) if (fewer > 1) yield steps.with(index, { ...step, count: fewer });
    for (const bytes of smaller(step.bytes)) yield steps.with(index, { ...step, bytes });
  }
}

/** Returns 0 and the powers of two below a number, ascending, because only a failure is slow. */
function smaller(value: number): number[] {
  const values: number[] = [];
  for (let next = 0; next < value; next = Math.max(1, 2 * next)) values.push(next);
  return values;
}
