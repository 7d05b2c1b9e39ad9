/** Unknown options of a call that must not fail for them. */
import { type WarningLogger, warnOnce } from '@quorate/ports/internal';
import { unknownNames } from '@quorate/protocol/internal';

/**
 * Warns once of each unknown option. A call that releases or closes would keep what it holds if it
 * threw, and the constructor of an error would replace that error.
 *
 * @param logger the warnings of the process if undefined.
 */
export function warnOfUnknown(what: string, options: unknown, names: readonly string[], logger?: WarningLogger): void {
  if (typeof options !== 'object' || options === null) return;
  for (const name of unknownNames(options, names)) {
    const fact = `${name} is not an option of ${what}`;
    warnOnce(logger, fact, { option: name }, `${fact}, so Quorate ignores it: the options are ${names.join(', ')}`);
  }
}
