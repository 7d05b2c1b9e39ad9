/** The parts of `quorate doctor` for `file:`, and for a store that was set aside. */
import { resolve } from 'node:path';
import {
  damageAdvice,
  fileWord,
  interruptedCommand,
  interruptionAdvice,
  type LiveExamination,
  restoreAdvice,
} from '@quorate/embedded/internal';
import { NO_ZXID } from '@quorate/protocol';
import { shellWord } from '@quorate/system/internal';

/** Returns true if the server of `file:` would refuse to start. */
export function isUnusable({ verdict, state }: LiveExamination): boolean {
  return verdict === 'DAMAGED' || state === undefined || (state.ensembleId === undefined && state.lastZxid !== NO_ZXID);
}

export function fileAdvice(directory: string, examination: LiveExamination): string {
  const { verdict, isInUse } = examination;
  const interrupted = interruptedCommand(directory);
  if (interrupted !== undefined) return interruptionAdvice(directory, interrupted);
  if (isUnusable(examination) && isInUse)
    return [
      `The server has all data in memory, but could not start again. Save it now: quorate backup ${fileWord(directory)} BACKUP`,
      'Then stop the service, and check the disk.',
      restoreAdvice(directory),
    ].join('\n');
  if (isUnusable(examination))
    return [
      'Check the disk.',
      `To see what is lost, run: quorate recover ${fileWord(directory)} --dry-run`,
      damageAdvice(directory),
      restoreAdvice(directory),
    ].join('\n');
  const next = isInUse ? 'The service runs.' : 'Start the service.';
  if (verdict === 'SPARED') return `Nothing is lost, because other files hold the same data. Check the disk. ${next}`;
  return verdict === 'CUT_TAIL'
    ? `Nothing is lost, because the unfinished write was never acknowledged. ${next}`
    : `Nothing is lost. ${next}`;
}

export function asideAdvice(directory: string, { verdict }: LiveExamination): string {
  const look = verdict === 'DAMAGED' ? '' : ` To look into it: quorate shell ${shellWord(resolve(directory))}`;
  return `This store was set aside, and nothing uses it. Delete it once you need none of its writes.${look}`;
}
