/**
 * Schedules and zones that are valid here, but mean other times than their author may think. A new
 * job must not have them. A stored schedule may, and keeps its meaning.
 */

/** The places for which an abbreviation may stand. The platform takes another, or only one. */
const PLACES: Readonly<Record<string, string>> = {
  ACT: 'Australia/Sydney or America/Rio_Branco',
  ART: 'America/Argentina/Buenos_Aires',
  AST: 'America/Halifax, America/Puerto_Rico or Asia/Riyadh',
  BST: 'Europe/London',
  CST: 'America/Chicago or Asia/Shanghai',
  ECT: 'Europe/Paris or America/Guayaquil',
  EST: 'America/New_York',
  IST: 'Asia/Kolkata, Asia/Jerusalem or Europe/Dublin',
  MIT: 'Pacific/Apia or Pacific/Marquesas',
  MST: 'America/Denver or America/Phoenix',
  NST: 'America/St_Johns',
  SST: 'Asia/Singapore or Pacific/Pago_Pago',
};

const WEEKDAYS = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT', 'SUN'];

/** The number of a weekday, and not that of a step or of a week, as in `MON#2`. */
const WEEKDAY_NUMBER = /(?<![#/\d])[0-7](?!\d)/g;

/** @throws TypeError if an expression or a zone can mislead. It names what was probably meant. */
export function refuseForeignHabits(expression: string, timeZone: unknown): void {
  const fields = expression
    .trim()
    .replace(/^cron\((.*)\)$/, '$1')
    .split(/\s+/);
  const habit = awsHabit(fields) ?? weekdayHabit(fields);
  if (habit !== undefined) throw new TypeError(`the schedule '${expression}' ${habit}`);
  const zoneHabit = typeof timeZone === 'string' ? (nameHabit(timeZone) ?? signHabit(timeZone)) : undefined;
  if (zoneHabit !== undefined) throw new TypeError(`the timeZone '${timeZone}' ${zoneHabit}`);
}

/** Recognizes the six fields of AWS, from the minute to the year, by their `?`. */
function awsHabit(fields: readonly string[]): string | undefined {
  const [minute, hour, day, month, weekday = '', year] = fields;
  if (fields.length !== 6 || (day !== '?' && weekday !== '?')) return undefined;
  const five = [minute, hour, day, month, weekday === 'L' ? 'SAT' : named(weekday, 1)].join(' ');
  return `looks like one of AWS, but here the first of six fields is the second: write '${year === '*' ? five : `0 ${five} ${year}`}'`;
}

/** Recognizes weekdays that Quartz or AWS may have numbered. Both demand a `?` for the day. */
function weekdayHabit(fields: readonly string[]): string | undefined {
  const at = fields.length === 5 ? 4 : 5;
  const weekday = fields[at] ?? '';
  const numbers: string[] = weekday.match(WEEKDAY_NUMBER) ?? [];
  // Neither has a weekday 0, and 1-7 is the whole week everywhere.
  if (fields[at - 2] !== '?' || numbers.length === 0 || numbers.includes('0') || weekday === '1-7') return undefined;
  const written = (sunday: number): string => fields.with(at, named(weekday, sunday)).join(' ');
  return `has numbers for weekdays, on which schedulers disagree: write '${written(1)}' if it is from Quartz or AWS, and otherwise '${written(0)}'`;
}

function named(weekday: string, sunday: number): string {
  return weekday.replace(WEEKDAY_NUMBER, (number) => WEEKDAYS[Number(number) - sunday] ?? number);
}

function nameHabit(timeZone: string): string | undefined {
  if (/^SystemV\//i.test(timeZone)) return 'does not follow the summer time of today: name the zone by its city, such as America/New_York';
  const places = PLACES[timeZone.toUpperCase()];
  return places && `can be taken for another place, or for one without summer time: name the zone by its city, probably ${places}`;
}

/** Recognizes an offset in a name. IANA follows POSIX, where `GMT-3` is east of Greenwich. */
function signHabit(timeZone: string): string | undefined {
  const [, sign, hours = '', minutes = '00'] = /^(?:Etc\/)?(?:GMT|UTC)([+-])(\d\d?)(?::?(\d\d))?$/i.exec(timeZone) ?? [];
  if (sign === undefined || Number(hours + minutes) === 0) return undefined;
  const size = `${hours.padStart(2, '0')}:${minutes}`;
  const [ahead, behind] = [`'+${size}' for a time ahead of UTC`, `'-${size}' for a time behind UTC`];
  return `has a sign that IANA reads the other way round: write ${sign === '+' ? `${ahead}, or ${behind}` : `${behind}, or ${ahead}`}`;
}
