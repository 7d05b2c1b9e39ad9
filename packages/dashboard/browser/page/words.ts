/** Numbers and times in words. */

const SPANS = [
  [86_400_000, 'd'],
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1_000, 's'],
] as const;

/** Returns a duration in its two largest units, such as `3 min 20 s`. */
export function duration(ms: number): string {
  const index = SPANS.findIndex(([unit]) => ms >= unit);
  const [large, small] = index === -1 ? [] : SPANS.slice(index);
  if (large === undefined) return `${Math.max(0, Math.round(ms))} ms`;
  const rest = small === undefined ? 0 : Math.floor((ms % large[0]) / small[0]);
  return `${Math.floor(ms / large[0])} ${large[1]}${rest === 0 ? '' : ` ${rest} ${small?.[1]}`}`;
}

export function relative(atMs: number, nowMs: number): string {
  if (Math.abs(nowMs - atMs) < 1_000) return 'now';
  return atMs < nowMs ? `${duration(nowMs - atMs)} ago` : `in ${duration(atMs - nowMs)}`;
}

export function localTime(atMs: number): string {
  return new Date(atMs).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'medium' });
}

/** Returns a time in the zone of a schedule, or in the browser's if that zone is unknown. */
export function zonedTime(atMs: number, timeZone = 'UTC'): string {
  try {
    return new Date(atMs).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'long', timeZone });
  } catch {
    return localTime(atMs);
  }
}

export function size(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return power === 0 ? counted(bytes, 'byte') : `${(bytes / 1024 ** power).toFixed(1)} ${'KMGT'[power - 1]}iB`;
}

export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count.toLocaleString()} ${count === 1 ? one : many}`;
}

/** Returns the message of an error as a sentence. */
export function sentence({ message }: { readonly message: string }): string {
  return `${message.charAt(0).toUpperCase()}${message.slice(1).replace(/\.$/, '')}.`;
}
