/**
 * The keys of zoo.cfg for readers of changes. `quorate.changeReaders./` grants the whole tree.
 * `quorate serve` takes these settings only from a zoo.cfg.
 */
import { type Acl, parseAcl } from '@quorate/protocol/internal';
import { checkChosenOption, HISTORY_BYTES_MAX, type HistoryOptions } from '@quorate/server/internal';
import type { Setting, ZooCfgKeys } from './zoo-cfg-keys.js';

const READERS = 'quorate.changeReaders';

export function takeHistory(keys: ZooCfgKeys): HistoryOptions {
  const grants = keys.takeBeginning(READERS).flatMap((entry) => {
    const grant = grantIn(entry);
    if (typeof grant !== 'string') return [grant];
    keys.refuse(entry, `${grant}. A line is like ${READERS}./orders=digest:USER:HASH:r, with \\ before each blank, = or : of the path`);
    return [];
  });
  return {
    changeReaders: grants.length === 0 ? undefined : Object.fromEntries(grants),
    historyBytesMin: keys.number('quorate.historyBytesMin', 0, HISTORY_BYTES_MAX),
  };
}

/** Returns the path and the ACL of a line, or else its fault. No fault repeats an id. */
function grantIn({ key, value }: Setting): readonly [path: string, acl: readonly Acl[]] | string {
  if (!key.startsWith(`${READERS}./`)) return 'the key must end in the path of a subtree';
  const [path, acl] = [key.slice(READERS.length + 1), parseAcl(value)];
  if (typeof acl === 'string') return acl;
  try {
    checkChosenOption('changeReaders', { [path]: acl });
    return [path, acl];
  } catch (error) {
    return (error as Error).message;
  }
}
