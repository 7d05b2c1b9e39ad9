/** `quorate doctor`: reports the contents of a data directory, any damage, and what to do. */
import { parseArgs } from 'node:util';
import { type Examination, examineDataDirectory, type Finding, type Verdict } from '@quorate/node';
import { formatZxid, type Zxid } from '@quorate/protocol';
import { instanceAdvice, instanceLines } from './doctor-instance.js';
import { checkDirectory } from './given-directory.js';
import { ExitCode, type Io, UsageError } from './io.js';
import { bytesText, ProgressLine } from './progress.js';

export const DOCTOR_HELP = `quorate doctor DIR [options]: says what is in a data directory, and what is wrong with it

DIR is a Quorate store, the dataDir of a joinEnsemble instance, or an Apache ZooKeeper dataDir.
Stop its server first. DIR is not modified.

  --logs DIR           Apache ZooKeeper's dataLogDir, if it is separate
  --progress           show progress even if stderr is not a terminal
  --json               print the report as JSON

Exit code: 0 if the directory is sound, 1 if it is damaged, 2 if it cannot be examined.
`;

export const doctorOptions = { logs: { type: 'string' }, progress: { type: 'boolean' }, json: { type: 'boolean' } } as const;

export async function doctor(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: doctorOptions, allowPositionals: true });
  const [directory, ...more] = positionals;
  if (directory === undefined || more.length > 0) throw new UsageError('doctor takes one data directory');
  checkDirectory(directory, 'give a data directory');
  const line = new ProgressLine(io, values.progress);
  let examination: Examination;
  try {
    examination = await examineDataDirectory({ directory, logDirectory: values.logs, onProgress: line.onProgress });
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  } finally {
    line.end();
  }
  const { verdict } = examination;
  const advice = adviceFor(examination, directory);
  io.stdout.write(
    values.json === true ? `${JSON.stringify(plain(directory, examination, advice))}\n` : text(directory, examination, advice),
  );
  return verdict === 'DAMAGED' ? ExitCode.FAILED : ExitCode.OK;
}

const WORDS: Readonly<Record<Verdict, string>> = { OK: 'OK', CUT_TAIL: 'OK, cut tail', SPARED: 'OK, spared', DAMAGED: 'DAMAGED' };

function text(directory: string, { kind, verdict, findings, files, state, instance }: Examination, advice: string): string {
  const sum = files.reduce((bytes, file) => bytes + file.bytes, 0);
  const title = kind === 'quorate' ? 'a store of quorate' : 'a data directory of Apache ZooKeeper';
  const lines = instance === undefined ? [`${directory}: ${title}`] : instanceLines(directory, instance);
  if (state !== undefined) {
    const { snapshotZxid, ensembleId } = state;
    if (verdict === 'DAMAGED') lines.push('  as far as it can be read:');
    if (kind === 'quorate' && instance === undefined)
      lines.push(`  ensemble   ${ensembleId ?? 'none: its server cannot vote until it has synchronized with a leader'}`);
    if (state.voters !== undefined) lines.push(`  voters     ${state.voters.join(', ')}`);
    lines.push(...block('config', state.config), ...block('pending', state.pendingConfig));
    lines.push(`  epochs     accepted ${state.acceptedEpoch}, current ${state.currentEpoch}`);
    lines.push(`  snapshot   ${snapshotZxid === undefined ? 'none' : formatZxid(snapshotZxid)}`);
    lines.push(`  last txn   ${formatZxid(state.lastZxid)}`);
    lines.push(`  tree       ${state.znodes} znodes, digest ${state.digest}`);
    lines.push(`  sessions   ${state.sessions}`);
  }
  lines.push(
    `  files      ${files.length}, ${bytesText(sum)}`,
    ...files.map(({ name, bytes }) => `             ${name} ${bytesText(bytes)}`),
  );
  lines.push(`verdict: ${WORDS[verdict]}`, ...findings.map((finding) => `  ${findingText(finding)}`), advice, '');
  return lines.join('\n');
}

function block(label: string, lines: string | undefined): readonly string[] {
  return lines?.split('\n').map((line, i) => `  ${(i === 0 ? label : '').padEnd(11)}${line}`) ?? [];
}

function findingText({ verdict, file, offset, reason }: Finding): string {
  return `${WORDS[verdict].replace('OK, ', '')}: ${file} at byte ${offset}: ${reason}`;
}

function plain(directory: string, { state, failingTxn, ...rest }: Examination, advice: string): object {
  const zxids = state && {
    snapshotZxid: state.snapshotZxid === undefined ? null : formatZxid(state.snapshotZxid),
    lastZxid: formatZxid(state.lastZxid),
  };
  const failing = failingTxn === undefined ? {} : { failingTxn: formatZxid(failingTxn) };
  return { directory, ...rest, ...failing, state: state === undefined ? null : { ...state, ...zxids }, advice };
}

/** Returns what the operator should do, with the command for it. */
function adviceFor({ kind, verdict, state, failingTxn, instance }: Examination, directory: string): string {
  if (instance !== undefined && failingTxn === undefined) return instanceAdvice(instance, verdict, state !== undefined);
  if (kind !== 'quorate') return apacheAdvice(verdict, directory);
  return failingTxn === undefined ? storeAdvice(verdict, directory, startOf(directory, state)) : txnAdvice(failingTxn, directory);
}

/**
 * Returns the command that starts the server. A member of an ensemble must never run standalone,
 * because its history would diverge.
 */
function startOf(directory: string, state: Examination['state']): string {
  const { voters, config } = state ?? {};
  if (config !== undefined) return 'quorate serve zoo.cfg, with its own zoo.cfg; the members come from the store';
  if (voters === undefined) return `quorate serve --data ${directory}, with the zoo.cfg of its ensemble if it has one`;
  if (voters.length === 1) return `quorate serve --data ${directory}`;
  return `quorate serve zoo.cfg, with the zoo.cfg that names its voters ${voters.join(', ')}`;
}

/** Returns the advice for a txn that crashes the server at every start. */
function txnAdvice(zxid: Zxid, directory: string): string {
  return [
    `The server stops at txn ${formatZxid(zxid)} at every start. Keep a copy of ${directory}.`,
    'If the other servers of its ensemble serve, start this one with an empty directory: it will copy their data.',
    'If they all stop at this txn, start them with a newer version; if none helps, go back to a backup that is older than the txn.',
  ].join('\n');
}

function storeAdvice(verdict: Verdict, directory: string, start: string): string {
  switch (verdict) {
    case 'OK':
      return `Nothing is wrong: ${start}`;
    case 'CUT_TAIL':
      return `Nothing is lost, because the unfinished write was never acknowledged. The next start removes it: ${start}`;
    case 'SPARED':
      return `Nothing is lost, because other files hold the same data. Check the disk. The server can start: ${start}`;
    case 'DAMAGED':
      return [
        `Keep a copy of ${directory}, and check the disk.`,
        `Start it: ${start}. It cannot vote until it has recovered the lost data from a leader or from other servers, even damaged ones.`,
        'If all servers run and none serves, none has the lost data: restore an intact copy of the directory.',
      ].join('\n');
  }
}

function apacheAdvice(verdict: Verdict, directory: string): string {
  const command = `quorate import ${directory} --data DIR --name NAME`;
  switch (verdict) {
    case 'OK':
      return `All of it can be imported: ${command}`;
    case 'CUT_TAIL':
      return `The unfinished last write is skipped, as Apache would skip it: ${command}`;
    case 'SPARED':
      return `Nothing is lost, because the logs reach back to the snapshot before: ${command}`;
    case 'DAMAGED':
      return [
        'It cannot be imported. Take the directory of another server of the ensemble that has the highest last txn.',
        'If only the digest differs and you know why: quorate import --ignore-digest',
      ].join('\n');
  }
}
