/** Option parsing and exit statuses that all checks share. */

/** Parses an option. @throws RangeError if it is not an integer of at least `low`. */
export function whole(name: string, text: string, low: number): number {
  const number = Number(text);
  if (!Number.isInteger(number) || number < low) throw new RangeError(`--${name} must be a whole number of at least ${low}, not "${text}"`);
  return number;
}

/** Parses an option. @throws RangeError if it is not a number above 0. */
export function positive(name: string, text: string): number {
  const number = Number(text);
  if (!(number > 0)) throw new RangeError(`--${name} is a number above 0, not "${text}"`);
  return number;
}

/** Parses a repeated option; the default is all names. @throws RangeError if a name is unknown. */
export function chosen<Name extends string>(option: string, given: readonly string[] | undefined, all: readonly Name[]): readonly Name[] {
  const unknown = given?.find((name) => !all.includes(name as Name));
  if (unknown !== undefined) throw new RangeError(`--${option} must be one of ${all.join(', ')}, not "${unknown}"`);
  return all.filter((name) => given?.includes(name) ?? true);
}

/** The exit status for each signal that stops a command. */
export const SIGNALS = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129 } as const;

/**
 * Runs a command. The exit status is 0 if it returns true, 1 if it returns false, and 2 if it
 * throws a RangeError or TypeError, as for an invalid command line.
 *
 * @param refusals further error classes that mean the command cannot start.
 */
export async function command(main: () => Promise<boolean>, ...refusals: readonly (new (...args: never[]) => Error)[]): Promise<void> {
  // Call `exit`, so that exit handlers can clean up child processes and files. The listeners stay,
  // because Ctrl-C arrives again through each parent, and would kill the process meanwhile.
  for (const [signal, status] of Object.entries(SIGNALS)) process.on(signal, () => process.exit(status));
  try {
    process.exitCode = (await main()) ? 0 : 1;
  } catch (error) {
    if (![RangeError, TypeError, ...refusals].some((refusal) => error instanceof refusal)) throw error;
    console.error((error as Error).message);
    process.exitCode = 2;
  }
}
