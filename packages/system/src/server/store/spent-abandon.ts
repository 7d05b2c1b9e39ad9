/**
 * Lets `abandonVoters` act once. An option that stays in a start command would otherwise abandon
 * the voters that have joined since, and split the ensemble at the next restart.
 */
import { join } from 'node:path';
import type { Config, StoredImage } from '@quorate/server';
import { type Logger, warnAloud } from '../../logging/logger.js';
import { readNote, removeNote, saveNote } from '../../store/notes.js';
import { ensembleConfigOf } from '../config/ensemble-config.js';
import type { ServerConfig } from '../config/server-config.js';

const NOTE = 'abandon-voters-spent';

/** Returns the options without `abandonVoters`, if the last start had it with the same voters. */
export function withoutSpentAbandon({ mark }: StoredImage, recorded: readonly Config[], config: ServerConfig, log: Logger): ServerConfig {
  const { sid = 1, dataDir, abandonVoters = false } = config;
  if (dataDir === undefined) return config;
  if (!abandonVoters) removeNote(dataDir, NOTE);
  if (!abandonVoters || readNote(dataDir, NOTE) !== noteOf(config)) return config;
  // Zab changes these marks itself, so the last start may have ended before the option had acted.
  const { voters } = ensembleConfigOf(config);
  if (recorded.length === 0 && (mark?.isPending === true || mark?.voters?.some((voter) => !voters.includes(voter)) === true)) return config;
  warnAloud(
    log,
    { sid },
    'abandonVoters (--abandon-voters) is left from an earlier start, and is ignored: remove it. ' +
      `Only if voters are lost for ever again, delete ${join(dataDir, NOTE)}, and start with the option`,
  );
  return { ...config, abandonVoters: false };
}

/** Notes that a start had `abandonVoters`. That counts even if no voter was there to abandon. */
export async function spendAbandon(config: ServerConfig): Promise<void> {
  if (config.dataDir !== undefined && config.abandonVoters === true) await saveNote(config.dataDir, NOTE, noteOf(config));
}

function noteOf(config: ServerConfig): string {
  const voters = ensembleConfigOf(config).voters.toSorted((one, other) => one - other);
  return `${voters.join(' ')}\n`;
}
