/** A server that has no room for a watch delays a machine, but does not end it. */
import { ErrorCode } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { openCaller, openMachine } from '../../src/index.js';
import { bank, ONE } from '../support/bank.js';
import { atSite, type Site } from '../support/znode-site.js';

/** More than a caller accepts from a quota. */
const REFUSALS = 20;

async function refuse({ tap }: Site, request: RegExp): Promise<void> {
  for (let i = 0; i < REFUSALS; i++) await tap.before(request, () => tap.refuse(request, ErrorCode.QUOTA_EXCEEDED));
}

test.each([
  ['a replica', /addWatch \/m\/log/, openMachine],
  ['a replica', /getChildren \/m\/replicas/, openMachine],
  ['a caller', /getData \/m\/head/, openCaller],
])('%s warns once while %s is refused, and then works', (_, request, open) =>
  atSite(async (site) => {
    const other = await openMachine(site.other, '/m', bank);
    const refused = refuse(site, request);
    const opened = await open(site.client, '/m', bank);
    await refused;
    expect(await opened.submit('deposit', ONE)).toBe(1);
    expect(site.warnings.filter((text) => text.startsWith('machines and queues wait'))).toHaveLength(1);
    await opened.close();
    await other.close();
  }),
);
