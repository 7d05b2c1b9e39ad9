import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Sid } from '@quorate/server';
import { removeFile } from '../system.js';
import { sync } from './locked-directory.js';

/** The file with the voters that restored or imported data had, until its server has a vote. */
const FORMER_VOTERS_FILE = 'former-voters';

/** Notes the voters of the data that a directory is about to get. */
export async function saveFormerVoters(dataDir: string, voters: readonly Sid[]): Promise<void> {
  if (voters.length < 2) removeFormerVoters(dataDir);
  else writeFileSync(join(dataDir, FORMER_VOTERS_FILE), `${voters.join(' ')}\n`, { flush: true });
  await sync(dataDir);
}

export function removeFormerVoters(dataDir: string): void {
  removeFile(join(dataDir, FORMER_VOTERS_FILE));
}

export function readFormerVoters(dataDir: string): Sid[] {
  try {
    return (readFileSync(join(dataDir, FORMER_VOTERS_FILE), 'latin1').match(/\d+/g) ?? []).map(Number);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}
