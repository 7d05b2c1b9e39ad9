/**
 * `quorate doctor`: reports the state of a place, any damage, and what to do.
 *
 * If a coordinator runs on a directory, the doctor asks that too. If Apache has run again since an
 * import and the server still runs, the report says that the next start will be refused.
 */
import { parseArgs } from 'node:util';
import type { Health } from '@quorate/dashboard/internal';
import { type DirectoryPlace, examineDirectory, hasHost, type LiveExamination } from '@quorate/embedded/internal';
import type { Examination, Finding, Verdict } from '@quorate/node';
import { formatZxid, NO_ZXID, type Zxid } from '@quorate/protocol';
import { shellWord } from '@quorate/system/internal';
import { asideAdvice, fileAdvice, isUnusable } from './doctor-file.js';
import { instanceAdvice, instanceLines } from './doctor-instance.js';
import { lastResortLines } from './doctor-last-resort.js';
import { machineAdvice, machineLines, machineTitle } from './doctor-machine.js';
import { type Ailment, ailmentOf, askServers, healthLines } from './doctor-servers.js';
import { REACH_HELP, type Reached, reach, reachOptions, toHost } from './given-client.js';
import { existingDirectory, givenPlace, PLACE_HELP } from './given-place.js';
import { ExitCode, type Io, UsageError, writeLines } from './io.js';
import { bytesText, ProgressLine } from './progress.js';

export const DOCTOR_HELP = `quorate doctor PLACE [options]: says what is wrong with a data directory or with running servers

${PLACE_HELP}
A directory is read, and not modified. It may also be the dataDir of startMachine, or of Apache
ZooKeeper.

  --logs DIR            Apache ZooKeeper's dataLogDir, if it is separate
  --progress            show progress even if stderr is not a terminal
  --json                print the report as JSON

${REACH_HELP}
Exit code: 0 if the place is sound, 1 if it is damaged, does not serve or has a slow disk, 2 if it
cannot be examined.
`;

export const doctorOptions = {
  ...reachOptions,
  logs: { type: 'string' },
  progress: { type: 'boolean' },
  json: { type: 'boolean' },
} as const;

interface Report {
  readonly isSound: boolean;
  readonly text: string;
  readonly json: object;
}

export async function doctor(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: doctorOptions, allowPositionals: true });
  const [where, ...more] = positionals;
  if (where === undefined || more.length > 0) throw new UsageError('doctor takes one data directory, or another PLACE');
  const place = givenPlace(where, { values, io, bareName: 'directory' });
  const examining =
    place.kind === 'directory'
      ? existingDirectory(place.directory).then((found) => directoryReport(found, values, io))
      : reach(place, values, io).then((reached) => serversReport(reached, io));
  const report = await examining.catch((error: Error) => {
    throw new UsageError(error.message, { cause: error });
  });
  writeLines(io.stdout, values.json === true ? `${JSON.stringify(report.json)}\n` : report.text);
  return report.isSound ? ExitCode.OK : ExitCode.FAILED;
}

async function serversReport(reached: Reached, io: Io): Promise<Report> {
  const answer = await askServers(reached, io);
  const { health } = answer;
  const { verdict, advice } = ailmentOf(answer) ?? {
    verdict: 'OK',
    advice: 'The ensemble serves. To check the files of a server, run quorate doctor DIR on its computer.',
  };
  const lines = [`${reached.label}: running servers`, ...healthLines(health), `verdict: ${verdict.replace('_', ' ')}`, advice, ''];
  return { isSound: verdict === 'OK', text: lines.join('\n'), json: { kind: 'servers', verdict, health, advice } };
}

async function directoryReport(
  place: DirectoryPlace,
  { logs, progress }: { readonly logs?: string | undefined; readonly progress?: boolean | undefined },
  io: Io,
): Promise<Report> {
  const { kind, directory } = place;
  const line = new ProgressLine(io, progress);
  const read = await examineDirectory({ directory, logDirectory: logs, onProgress: line.onProgress }).finally(() => line.end());
  const examination: LiveExamination = kind === 'file' && isUnusable(read) ? { ...read, verdict: 'DAMAGED' } : read;
  const asked = (await hasHost(directory)) ? await askServers(await toHost(directory), io) : undefined;
  const health = asked?.health;
  const { verdict, overtaken, isInUse } = examination;
  const refusal: Ailment | undefined =
    typeof overtaken === 'string' && !isInUse ? { verdict: 'NOT_SERVING', advice: overtaken } : undefined;
  const ailment = verdict === 'DAMAGED' ? undefined : (refusal ?? (asked && ailmentOf(asked)));
  const advice =
    ailment === undefined ? adviceFor(examination, place, logs) + importRemark(examination) : `The files are sound. ${ailment.advice}`;
  // One server is all that `file:` can have, so the warning about it would mislead.
  const shown = kind === 'file' ? undefined : health;
  return {
    isSound: verdict !== 'DAMAGED' && ailment === undefined,
    text: text(place, examination, { advice, health: shown, ailment }),
    json: { ...plain(directory, examination, advice), place: kind, health, ...(ailment && { verdict: ailment.verdict }) },
  };
}

function importRemark({ overtaken }: LiveExamination): string {
  if (overtaken === undefined) return '';
  return typeof overtaken === 'string'
    ? `\nIts next start will be refused. ${overtaken}`
    : `\nApache ZooKeeper's files could not be checked for later writes: ${overtaken.message}. Run the doctor as the server's user.`;
}

const WORDS: Readonly<Record<Verdict, string>> = { OK: 'OK', CUT_TAIL: 'OK, cut tail', SPARED: 'OK, spared', DAMAGED: 'DAMAGED' };

function text(
  { directory, kind: placeKind }: DirectoryPlace,
  { kind, verdict, findings, files, state, instance, machine, isInUse }: LiveExamination,
  { advice, health, ailment }: { readonly advice: string; readonly health: Health | undefined; readonly ailment: Ailment | undefined },
): string {
  const sum = files.reduce((bytes, file) => bytes + file.bytes, 0);
  const store = placeKind === 'file' ? 'the directory of a service on file:' : 'a store of quorate';
  const title = kind === 'quorate' ? store : 'a data directory of Apache ZooKeeper';
  const lines =
    instance === undefined
      ? [`${directory}: ${machine === undefined ? title : machineTitle(machine)}`]
      : instanceLines(directory, instance);
  if (isInUse) lines.push('  in use     yes: its server runs');
  if (state !== undefined) {
    const { snapshotZxid, ensembleId } = state;
    if (verdict === 'DAMAGED') lines.push('  as far as it can be read:');
    if (placeKind === 'server' || placeKind === 'aside')
      lines.push(`  ensemble   ${ensembleId ?? 'none: its server cannot vote until it has synchronized with a leader'}`);
    if (state.voters !== undefined) lines.push(`  voters     ${state.voters.join(', ')}`);
    lines.push(...block('config', state.config), ...block('pending', state.pendingConfig));
    lines.push(`  epochs     accepted ${state.acceptedEpoch}, current ${state.currentEpoch}`);
    lines.push(`  snapshot   ${snapshotZxid === undefined ? 'none' : formatZxid(snapshotZxid)}`);
    lines.push(`  last txn   ${formatZxid(state.lastZxid)}`);
    const tree = [`  tree       ${state.znodes} znodes, digest ${state.digest}`, `  sessions   ${state.sessions}`];
    lines.push(...(machine === undefined ? tree : machineLines(machine)));
  }
  lines.push(
    `  files      ${files.length}, ${bytesText(sum)}`,
    ...files.map(({ name, bytes }) => `             ${name} ${bytesText(bytes)}`),
  );
  if (health !== undefined) lines.push(...healthLines(health));
  lines.push(
    `verdict: ${ailment?.verdict.replace('_', ' ') ?? WORDS[verdict]}`,
    ...findings.map((finding) => `  ${findingText(finding)}`),
    advice,
    '',
  );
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
function adviceFor(examination: LiveExamination, { kind: placeKind, directory }: DirectoryPlace, logs: string | undefined): string {
  const { kind, verdict, state, failingTxn, instance, isInUse } = examination;
  if (examination.machine !== undefined) return machineAdvice(directory, examination);
  if (placeKind === 'file') return fileAdvice(directory, examination);
  if (placeKind === 'aside') return asideAdvice(directory, examination);
  if (isInUse && verdict === 'OK') return 'Its files are intact, and its server runs.';
  if (instance !== undefined && failingTxn === undefined) return instanceAdvice(instance, verdict, state !== undefined);
  if (kind !== 'quorate') return apacheAdvice(verdict, logs === undefined ? directory : `${directory} --logs ${shellWord(logs)}`);
  if (failingTxn !== undefined) return txnAdvice(failingTxn, directory);
  const advice = storeAdvice(directory, examination);
  const isAnonymous = state?.ensembleId === undefined && state?.lastZxid === NO_ZXID;
  return isAnonymous
    ? `${advice}\nNothing in it says whose it is. If it is the dataDir of startMachine, start that replica instead.`
    : advice;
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

/** An empty server that knows no other server may have an order to found a second ensemble. */
const JOIN = 'If its zoo.cfg names no other server of its ensemble, add --join.';
const REPLACE = `If the other servers of its ensemble serve, start this one with a new directory that has only myid: it will copy their data. ${JOIN}`;
const ALONE =
  'If it has always run alone, you can keep the writes before the damage: see "Choose a store or a backup" in docs/operating/recovery.md.';
const BEFORE_DAMAGE =
  'If a damaged store has a higher last txn than every intact store and backup, restore its backup instead. That lacks the writes after the damage: quorate backup DATA-DIR BACKUP --before-damage';
const SAVE = 'If its server still serves, it has all data in memory. Before you stop it, run: quorate backup HOST:PORT BACKUP';

/** Returns the advice for a txn that crashes the server at every start. */
function txnAdvice(zxid: Zxid, directory: string): string {
  return [
    `The server stops at txn ${formatZxid(zxid)} at every start. Keep a copy of ${directory}.`,
    REPLACE,
    'If they all stop at this txn, start them with a newer version.',
    'If none helps, you lose every write since your last backup before that txn: restore that backup.',
  ].join('\n');
}

function storeAdvice(directory: string, { verdict, state, isInUse }: LiveExamination): string {
  const start = startOf(directory, state);
  switch (verdict) {
    case 'OK':
      return `Nothing is wrong: ${start}`;
    case 'CUT_TAIL':
      return `Nothing is lost, because the unfinished write was never acknowledged. The next start removes it: ${start}`;
    case 'SPARED':
      return `Nothing is lost, because other files hold the same data. Check the disk. The server can start: ${start}`;
    case 'DAMAGED':
      return [
        ...(isInUse ? [SAVE] : []),
        `Keep a copy of ${directory}, and check the disk.`,
        // The damage may hide the txns that added the other voters.
        ...(state?.voters?.length === 1
          ? ['As far as it can be read, it is the only voter, so no server mends it.', ALONE, REPLACE]
          : [
              `Start it: ${start}. ${JOIN}`,
              'It cannot vote until it has recovered the lost data from a leader or from other servers, even damaged ones.',
            ]),
        ...lastResortLines('abandon the other voters, as "Permanent loss of quorum" in docs/operating/recovery.md says'),
        BEFORE_DAMAGE,
      ].join('\n');
  }
}

function apacheAdvice(verdict: Verdict, source: string): string {
  const command = `quorate import ${source} --data DIR --name NAME`;
  switch (verdict) {
    case 'OK':
      return `All of it can be imported: ${command}`;
    case 'CUT_TAIL':
      return `The unfinished last write is skipped, as Apache would skip it: ${command}`;
    case 'SPARED':
      return `Nothing is lost, because the logs reach back to the snapshot before: ${command}`;
    case 'DAMAGED':
      return [
        'It cannot be imported. If its logs are in a dataLogDir, give that as --logs.',
        'Otherwise take the directory of another server of the ensemble that has the highest last txn.',
        'That server may be behind this one. The writes that it lacks are lost.',
        'If only the digest differs and you know why: quorate import --ignore-digest',
      ].join('\n');
  }
}
