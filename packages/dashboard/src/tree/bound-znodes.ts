/**
 * Refuses to import what relies on versions and zxids, which the servers choose anew.
 *
 * An `AckQueue` is copied, and counts its deliveries anew.
 */
import { parentOf } from '@quorate/protocol';
import { badRequest } from '../api-error.js';

/** A version of a `VersionedConfig`. */
const VERSION = /\/history\/\d{10}$/;

interface Znode {
  readonly pathInFile: string;
  readonly data: Uint8Array | null;
}

/** Returns false if `refuseBound` need not see a znode. */
export function mayBeBound(path: string): boolean {
  return path.endsWith('/head') || VERSION.test(path);
}

/**
 * @param find returns the znode of a file at a path.
 * @throws ApiError BAD_REQUEST if the znode shows a machine or a `VersionedConfig`.
 */
export function refuseBound({ pathInFile, data }: Znode, find: (path: string) => Znode | undefined): void {
  if (pathInFile.endsWith('/head') && /^\{"format":\d+,"id":/.test(Buffer.from(data?.subarray(0, 32) ?? []).toString())) {
    const beside = (name: string): boolean => find(pathInFile.replace(/head$/, name)) !== undefined;
    if (beside('log') && beside('snapshots'))
      throw badRequest(
        `${parentOf(pathInFile)} in the file is a queue, a limiter or a machine, whose log would not work in a copy. Nothing was imported: move it by a backup, or remove it from the file`,
      );
  }
  if (!VERSION.test(pathInFile) || data === null || data.length === 0) return;
  const history = parentOf(pathInFile);
  if (Buffer.compare(data, find(parentOf(history))?.data ?? new Uint8Array()) === 0)
    throw badRequest(
      `${parentOf(history)} in the file is a VersionedConfig, whose versions would begin again below those of its history. Nothing was imported: move it by a backup, or remove ${history} from the file`,
    );
}
