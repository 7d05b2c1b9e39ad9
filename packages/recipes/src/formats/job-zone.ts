/**
 * The zone in the record of a job. An offset of whole hours is stored by its IANA name, which every
 * reader of the record knows. That name has the opposite sign: `+01:00` is `Etc/GMT-1`.
 */

/** Returns the minutes by which an offset like `+05:30` is ahead of UTC; undefined for a name. */
export function offsetMinutesOf(timeZone: string): number | undefined {
  const [, sign, hours, minutes = 0] = /^([+-])([01]\d|2[0-3])(?::?([0-5]\d))?$/.exec(timeZone) ?? [];
  return sign === undefined ? undefined : (sign === '+' ? 1 : -1) * (60 * Number(hours) + Number(minutes));
}

export function storedZone(timeZone: string): string {
  const hours = (offsetMinutesOf(timeZone) ?? Number.NaN) / 60;
  if (!Number.isInteger(hours) || hours < -12 || hours > 14) return timeZone;
  return hours === 0 ? 'UTC' : `Etc/GMT${hours > 0 ? '-' : '+'}${Math.abs(hours)}`;
}

/** Returns a stored zone as people read it. */
export function shownZone(timeZone: string): string {
  const [, sign, hours] = /^Etc\/GMT([+-])([1-9]\d?)$/.exec(timeZone) ?? [];
  return hours === undefined ? timeZone : `${sign === '+' ? '-' : '+'}${hours.padStart(2, '0')}:00`;
}
