/** Use of a recipe together with processes that still run an earlier version. */
import { checkOneOf } from '@quorate/protocol/internal';

/** Options of a recipe whose znodes had other names in an earlier version. */
export interface UpgradeOptions {
  /**
   * Set this to '0.1' for as long as processes with that version use the same path. They do not see
   * the names that this version gives its znodes otherwise. This version sees both.
   */
  readonly rollingUpgradeFrom?: '0.1' | undefined;
}

/**
 * Returns true if processes with version 0.1 use the same path.
 *
 * @throws TypeError if the option names any other version.
 */
export function isUpgrading({ rollingUpgradeFrom }: UpgradeOptions): boolean {
  if (rollingUpgradeFrom !== undefined) checkOneOf('rollingUpgradeFrom', rollingUpgradeFrom, ['0.1']);
  return rollingUpgradeFrom !== undefined;
}
