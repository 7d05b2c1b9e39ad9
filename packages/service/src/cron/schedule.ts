/** Returns the first scheduled time after the given one, or undefined if there is none. */
export type Schedule = (afterMs: number) => number | undefined;
