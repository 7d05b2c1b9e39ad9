/** Backup and restore for the ensemble of a service. The file is that of any Quorate server. */
import { addAbortSignal, PassThrough } from 'node:stream';
import { checkText, formatZxid, refuseUnknown } from '@quorate/protocol/internal';
import { type Backup, readBackup, restoredName, saveBackup, writeBackup } from '@quorate/system/internal';
import { InstanceFiles } from './instance-files.js';
import { ACCESS_NAMES, type InstanceAccess, type JoinOptions } from './join-options.js';
import { ask, SILENCE_MS_MAX } from './operator-requests.js';

/**
 * Writes the data of a serving instance to a file. The file is replaced only by a whole backup.
 *
 * @returns the zxid at which the backup is exact.
 * @throws TypeError if an option is invalid, or the backup is cut short.
 * @throws Error if the instance does not reply or does not serve; any error of the file system.
 *
 * @example
 * await backupEnsemble('shop.backup', { name: 'shop', address: '10.0.0.7:2888', secret });
 */
export async function backupEnsemble(file: string, access: InstanceAccess): Promise<string> {
  refuseUnknown('backupEnsemble', access, ACCESS_NAMES);
  checkText('file', file);
  const bytes = new PassThrough();
  const [, call] = await ask(access, 'backup', { onBytes: (chunk) => bytes.write(Buffer.from(chunk)), onClose: () => bytes.end() });
  const stalled = setTimeout(() => call.fail('timeout'), SILENCE_MS_MAX);
  async function* received(): AsyncGenerator<Uint8Array> {
    for await (const chunk of access.signal === undefined ? bytes : addAbortSignal(access.signal, bytes)) {
      stalled.refresh();
      yield chunk;
    }
  }
  try {
    return await saveBackup(file, received(), access.signal);
  } finally {
    clearTimeout(stalled);
    call.close();
  }
}

/**
 * Puts a backup into the empty directory of an instance. The next founding begins with its data.
 * One instance needs the backup, and all may get the same.
 *
 * @returns the zxid of the backup.
 * @throws TypeError if the backup is invalid, or the directory has been in use.
 * @throws DiskError LOCKED if an instance runs in the directory.
 *
 * @example
 * await restoreEnsemble('shop.backup', { name: 'shop', dataDir: '/var/lib/shop' });
 */
export async function restoreEnsemble(file: string, options: Pick<JoinOptions, 'name' | 'dataDir'>): Promise<string> {
  refuseUnknown('restoreEnsemble', options, { name: true, dataDir: true });
  const { name, dataDir } = options ?? {};
  for (const [option, value] of Object.entries({ file, name, dataDir })) checkText(option, value);
  const backup = readBackup(file);
  await restoreInstance(backup, { name, dataDir });
  return formatZxid(backup.zxid);
}

/** Does the work of `restoreEnsemble` for a backup that has been read. */
export async function restoreInstance(backup: Backup, { name, dataDir }: Pick<JoinOptions, 'name' | 'dataDir'>): Promise<void> {
  const files = await InstanceFiles.open({ name, dataDir });
  try {
    const { admission, isFounded } = files.identity;
    if (admission !== undefined || isFounded === true)
      throw new TypeError(`dataDir ${dataDir} has been in use: restore into an empty directory`);
    await files.saveBackup(writeBackup(backup.zxid, backup.pieces), restoredName(name, backup));
  } finally {
    await files.close();
  }
}
