/** Faults of `client.changes` that its campaign must find. */
import type { Mutant } from '../../harness/mutant.ts';

const SCAN = 'packages/server/src/requests/change-scan.ts';
const LOOP = 'packages/client/src/high-level/changes.ts';
const LISTING = 'packages/client/src/high-level/change-listing.ts';

function mutant(id: string, title: string, file: string, find: string, replace: string): Mutant {
  return { id: `changes-${id}`, title, origin: 'this code', edits: [{ file, find, replace }] };
}

export const MUTANTS: readonly Mutant[] = [
  mutant(
    'skip',
    'a page leaves out the first txn of an epoch',
    SCAN,
    'if (changes.length > 0) items.push',
    'if (changes.length > 0 && zxid === end.before + 1) items.push',
  ),
  mutant(
    'repeat',
    'a loop asks for the same page again if it has changed its server meanwhile',
    LOOP,
    '      const page = await pages.after(cursor);\n      cursor = page.end;',
    `      let hasMoved = false;
      const ignore = client.onState(() => void (hasMoved = true));
      const page = await pages.after(cursor).finally(ignore);
      if (!hasMoved) cursor = page.end;`,
  ),
  mutant(
    'uncommitted',
    'a page has proposals that are not committed',
    'packages/zab/src/driver/delivered-log.ts',
    'log.reach(after, through, bytesMax)',
    'log.reach(after, log.lastZxid, bytesMax)',
  ),
  mutant('listing-unrepaired', 'a listing lacks the changes during its walk', LISTING, 'apply(nodes, change);', 'void change;'),
  mutant(
    'listing-mixed',
    'a listing keeps what it has read before a restore',
    LISTING,
    'if (!hasLostConnection) return listing;',
    'return listing;',
  ),
  mutant('time-ignored', "the cursor's time is not compared", SCAN, 'zxid !== end.zxid || time !== end.time', 'zxid !== end.zxid'),
  mutant(
    'grant-ignored',
    'the grant is checked only for NOW',
    'packages/server/src/requests/change-reads.ts',
    'if (!mayReadChanges(',
    "if (after === 'NOW' && !mayReadChanges(",
  ),
  mutant(
    'no-search',
    'a client believes the first server that lacks its cursor',
    'packages/client/src/high-level/change-pages.ts',
    'this.#dispatch.machine.otherServers',
    '[]',
  ),
  mutant(
    'history-dropped',
    'a store on a disk ignores historyBytesMin',
    'packages/log/src/log-storage.ts',
    'this.#space.historyBytesMin = bytesMin;',
    '',
  ),
];
