/** Validation of schedules. Without it, a misspelt fault would do nothing and a test would pass. */
import { checkNames } from '@quorate/protocol/internal';
import { type Fault, type FaultSchedule, literal } from '../faults/schedule.js';
import { DISK_OPERATIONS } from '../world/stall.js';

/** The fields of each fault, besides `atMs` and `type`. A question mark makes a field optional. */
const FIELDS = {
  crash: ['server', 'forMs?'],
  restart: ['server'],
  pause: ['server', 'forMs?'],
  partition: ['servers', 'forMs?'],
  cut: ['from', 'to', 'forMs?'],
  slowDisk: ['server', 'factor', 'forMs?'],
  stallDisk: ['server', 'operation?', 'delayMs?', 'forMs?'],
  fullDisk: ['server', 'forMs?'],
  loseDisk: ['server', 'forMs?'],
  restoreStore: ['backMs', 'forMs?'],
  replaceStore: ['forMs?'],
  heal: [],
  crashProgram: ['program'],
  pauseProgram: ['program', 'forMs'],
  isolateProgram: ['program', 'forMs'],
  disconnect: ['program'],
  loseRequest: ['program'],
  loseReply: ['program'],
  expireSession: ['program'],
} as const satisfies Record<Fault['type'], readonly string[]>;

export const FAULT_TYPES = Object.keys(FIELDS) as readonly Fault['type'][];

export function needsProgram(type: Fault['type']): boolean {
  return (FIELDS[type] as readonly string[]).includes('program');
}

type Field = 'atMs' | (typeof FIELDS)[Fault['type']][number];
type Rule = readonly [expected: string, accepts: (value: unknown) => boolean];

/** Throws a TypeError unless `schedule` is valid for an ensemble of this many servers. */
export function checkSchedule(schedule: unknown, servers: number): asserts schedule is FaultSchedule {
  if (!Array.isArray(schedule)) throw new TypeError(`the schedule must be an array of faults, not ${literal(schedule)}`);
  const rules = rulesFor(servers);
  for (const [index, fault] of schedule.entries()) {
    const type: unknown = fault?.type;
    checkFaultType(type, `schedule[${index}].type`);
    const names = ['type'];
    for (const field of ['atMs', ...FIELDS[type]] as const) {
      const name = field.replace('?', '');
      const [expected, accepts] = rules[field];
      if (!accepts(fault[name])) throw new TypeError(`schedule[${index}].${name} must be ${expected}, not ${literal(fault[name])}`);
      names.push(name);
    }
    checkNames(`schedule[${index}], a '${type}'`, fault, names);
  }
}

/** Throws a TypeError about the argument `name` unless `type` is the type of a fault. */
export function checkFaultType(type: unknown, name: string): asserts type is Fault['type'] {
  if (typeof type === 'string' && Object.hasOwn(FIELDS, type)) return;
  throw new TypeError(`${name} must be one of ${FAULT_TYPES.join(', ')}, not ${literal(type)}`);
}

function rulesFor(servers: number): Record<Field, Rule> {
  const isAtLeast = (min: number, value: unknown): value is number => Number.isFinite(value) && (value as number) >= min;
  const isServer = (value: unknown): boolean => value === 'leader' || (isAtLeast(1, value) && Number.isInteger(value) && value <= servers);
  const server: Rule = [`'leader' or a sid from 1 to ${servers}`, isServer];
  const time: Rule = ['0 or more milliseconds', (value) => isAtLeast(0, value)];
  return {
    atMs: time,
    backMs: time,
    forMs: time,
    'forMs?': [time[0], (value) => value === undefined || isAtLeast(0, value)],
    'delayMs?': ['1 or more milliseconds, or absent for a hang', (value) => value === undefined || isAtLeast(1, value)],
    'operation?': [
      `one of ${DISK_OPERATIONS.join(', ')}`,
      (value) => value === undefined || DISK_OPERATIONS.some((name) => name === value),
    ],
    server,
    from: server,
    to: server,
    servers: [`an array in which each item is ${server[0]}`, (value) => Array.isArray(value) && value.every(isServer)],
    factor: ['1 or more', (value) => isAtLeast(1, value)],
    program: ['a name or an index', (value) => typeof value === 'string' || (isAtLeast(0, value) && Number.isInteger(value))],
  };
}
