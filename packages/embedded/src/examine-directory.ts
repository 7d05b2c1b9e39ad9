/** Examines a data directory, ours or Apache ZooKeeper's, without changing it. */

import { createReadStream, statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Damage, Inspection } from '@quorate/log';
import { DiskError } from '@quorate/ports/internal';
import { formatConfig, InvariantError, isProtocolError, refuseUnknown, type TxnDigest, type Zxid } from '@quorate/protocol/internal';
import type { Database } from '@quorate/server';
import {
  type ApacheDirectoryOptions,
  ApacheFileError,
  databaseOf,
  type ExaminedContents,
  type ExaminedMachine,
  type ExaminedState,
  examineMachineStore,
  isLocked,
  isLockName,
  readApacheDirectory,
  readStore,
  recordedConfigs,
  TxnError,
  whyOvertaken,
} from '@quorate/system/internal';
import { formatDigest } from '@quorate/tree/internal';
import { directoryPlace, hasStore } from './directory/directory-place.js';
import { type ExaminedInstance, readInstanceDirectory } from './join/examine-instance.js';

/** All verdicts, the best first. */
export const verdicts = ['OK', 'CUT_TAIL', 'SPARED', 'DAMAGED'] as const;

export type Verdict =
  /** Everything is intact. */
  | 'OK'
  /** The last write was not finished, as after a crash. It was never acknowledged. */
  | 'CUT_TAIL'
  /** A file is unreadable, but other files hold the same data. */
  | 'SPARED'
  /** Durable data can no longer be read. */
  | 'DAMAGED';

export interface Finding {
  readonly verdict: Exclude<Verdict, 'OK'>;
  /** The path of the file. */
  readonly file: string;
  /** The byte offset in the file. */
  readonly offset: number;
  readonly reason: string;
}

export interface Examination {
  /** The format of the directory. */
  readonly kind: 'quorate' | 'apache';
  readonly verdict: Verdict;
  readonly findings: readonly Finding[];
  readonly files: readonly { readonly name: string; readonly bytes: number }[];
  /** The zxid of a txn that is readable but cannot be applied, if there is one. */
  readonly failingTxn?: Zxid;
  /** The state, as far as it can be read; undefined if nothing can be read. */
  readonly state: ExaminedState | undefined;
  /** Present for the directory of a `joinEnsemble` instance; null if its identity is damaged. */
  readonly instance?: ExaminedInstance | null;
  /** Present for the directory of `startMachine`. Its `state` has no znodes, sessions or digest. */
  readonly machine?: ExaminedMachine;
}

const TORN = 'the last write is incomplete';
const READ_BYTES = 1024 * 1024;
const NO_STORE: LiveExamination = { kind: 'quorate', verdict: 'OK', findings: [], files: [], state: undefined, isInUse: false };

/**
 * Examines a data directory that is not in use.
 *
 * @throws RangeError if it is not a data directory, DiskError LOCKED if a server is using it,
 * ApacheFileError UNSUPPORTED, or any error of the file system.
 */
export async function examineDataDirectory(options: ApacheDirectoryOptions): Promise<Examination> {
  refuseUnknown('examineDataDirectory', options, { directory: true, logDirectory: true, ignoreDigest: true, onProgress: true });
  const { isInUse, ...examination } = await examineDirectory(options);
  delete examination.overtaken;
  if (isInUse) throw new DiskError('LOCKED', `another process uses this directory, ${options.directory}: stop it first`);
  return examination;
}

/** An examination that may have been made while a server was running. */
export interface LiveExamination extends Examination {
  readonly isInUse: boolean;
  /**
   * The reason why a server refuses the store, if Apache ZooKeeper has later writes. It is an error
   * if Apache's files cannot be read.
   */
  readonly overtaken?: string | Error;
}

/** Examines a directory like `examineDataDirectory`, even if it is in use. */
export async function examineDirectory(options: ApacheDirectoryOptions): Promise<LiveExamination> {
  const { kind, directory, storeDir } = await directoryPlace(options.directory);
  if (kind === 'apache') return { ...(await examineApache(options)), isInUse: false };
  if (kind === 'none') {
    statSync(directory);
    throw new RangeError(`${directory} is not a data directory: it has no Quorate or Apache ZooKeeper files`);
  }
  // An instance has no store before its admission.
  const store = hasStore(storeDir) ? await examineStore(storeDir, options) : NO_STORE;
  const own = kind === 'instance' ? await readInstanceDirectory(directory) : undefined;
  if (own === undefined) return store;
  const damage = { verdict: 'DAMAGED', file: own.identityFile, offset: 0, reason: 'it is not the identity of an instance' } as const;
  const findings = own.instance === undefined ? [damage, ...store.findings] : store.findings;
  return { ...store, ...found(findings), instance: own.instance ?? null, isInUse: await isLocked(directory) };
}

async function examineStore(directory: string, { onProgress, logDirectory }: ApacheDirectoryOptions): Promise<LiveExamination> {
  const inspection = await readStore(directory, onProgress);
  const { image, damage, spared, openEnd, isInUse } = inspection;
  const names = (await readdir(directory)).filter((name) => !isLockName(name));
  const finding = (verdict: Finding['verdict'], damaged: Damage): Finding => ({ verdict, ...damaged, file: join(directory, damaged.file) });
  const findings = spared.map((each) => finding('SPARED', each));
  if (damage !== undefined) findings.push(finding('DAMAGED', damage));
  else if (!isInUse && openEnd !== undefined && (await isTorn(join(directory, openEnd.file), openEnd.offset)))
    findings.push(finding('CUT_TAIL', { ...openEnd, reason: TORN }));
  const { snapshot, acceptedEpoch, currentEpoch, mark } = image;
  const { machine, contents: content = contentOf(inspection) } = examineMachineStore(image) ?? {};
  if (content instanceof Error)
    findings.push({
      verdict: 'DAMAGED',
      file: directory,
      offset: 0,
      reason: `all bytes are as they were written, and ${content instanceof TxnError ? '' : 'they make no sense: '}${content.message}`,
    });
  const overtaken =
    content instanceof Error ? undefined : await whyOvertaken(directory, image, logDirectory).catch((error: Error) => error);
  return {
    kind: 'quorate',
    isInUse,
    ...(overtaken !== undefined && { overtaken }),
    ...found(findings),
    files: sizesOf(directory, names),
    ...(machine !== undefined && { machine }),
    ...(content instanceof TxnError && { failingTxn: content.zxid }),
    state:
      content instanceof Error
        ? undefined
        : {
            acceptedEpoch,
            currentEpoch,
            snapshotZxid: snapshot?.zxid,
            ensembleId: mark?.ensembleId,
            ...content,
          },
  };
}

function membershipOf({ image }: Inspection): Pick<ExaminedState, 'voters' | 'config' | 'pendingConfig'> {
  const [config, pending] = recordedConfigs(image, {});
  return {
    voters: config?.voters ?? image.mark?.voters,
    ...(config !== undefined && { config: formatConfig(config) }),
    ...(pending !== undefined && { pendingConfig: formatConfig(pending) }),
  };
}

function contentOf(inspection: Inspection): ExaminedContents | Error {
  try {
    return { ...numbersOf(databaseOf(inspection.image)), ...membershipOf(inspection) };
  } catch (error) {
    if (isProtocolError(error) || error instanceof InvariantError || error instanceof TxnError) return error;
    throw error;
  }
}

async function examineApache(options: ApacheDirectoryOptions): Promise<Examination> {
  const { directory, logDirectory } = options;
  const files = await apacheFiles([directory, ...(logDirectory === undefined ? [] : [logDirectory])]);
  try {
    const { database, acceptedEpoch, currentEpoch, snapshotZxid, spared, logs } = await readApacheDirectory(options);
    const findings: Finding[] = spared.map(({ file, offset, reason }) => ({ verdict: 'SPARED', file, offset, reason }));
    for (const { file, offset, torn } of logs) if (torn) findings.push({ verdict: 'CUT_TAIL', file, offset, reason: TORN });
    const state = { acceptedEpoch, currentEpoch, snapshotZxid, ensembleId: undefined, voters: undefined, ...numbersOf(database) };
    return { kind: 'apache', ...found(findings), files, state };
  } catch (error) {
    if (!(error instanceof ApacheFileError) || error.code === 'UNSUPPORTED') throw error;
    const { file, offset, reason } = error;
    return { kind: 'apache', ...found([{ verdict: 'DAMAGED', file, offset, reason }]), files, state: undefined };
  }
}

function found(findings: readonly Finding[]): Pick<Examination, 'verdict' | 'findings'> {
  const worst = Math.max(0, ...findings.map(({ verdict }) => verdicts.indexOf(verdict)));
  return { verdict: verdicts[worst] as Verdict, findings };
}

function numbersOf({ lastZxid, tree, sessions }: Database): Pick<ExaminedState, 'lastZxid' | 'znodes' | 'sessions' | 'digest'> {
  return { lastZxid, znodes: tree.nodeCount, sessions: sessions.size, digest: formatDigest(tree.digest as TxnDigest) };
}

/** Returns true if a file has non-zero bytes from `offset` on. */
async function isTorn(file: string, offset: number): Promise<boolean> {
  const chunks: AsyncIterable<Uint8Array> = createReadStream(file, { start: offset, highWaterMark: READ_BYTES });
  for await (const chunk of chunks) if (chunk.some((byte) => byte !== 0)) return true;
  return false;
}

async function apacheFiles(folders: readonly string[]): Promise<Examination['files']> {
  const lists = await Promise.all(
    folders.map(async (folder) => {
      const names = await readdir(folder);
      const inner = names.includes('version-2') ? join(folder, 'version-2') : folder;
      return sizesOf(inner, inner === folder ? names : await readdir(inner));
    }),
  );
  return lists.flat();
}

/** Leaves out the files that a running server has removed meanwhile. */
function sizesOf(folder: string, names: readonly string[]): Examination['files'] {
  const files = names.flatMap((name) => {
    const stats = statSync(join(folder, name), { bigint: true, throwIfNoEntry: false });
    return stats === undefined ? [] : [{ name, bytes: Number(stats.size) }];
  });
  return files.sort((one, other) => (one.name < other.name ? -1 : 1));
}
