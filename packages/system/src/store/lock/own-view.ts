/** Asks the system how this process sees a directory, and looks past the caches of a mount. */
import { createHash, randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { hostname, type } from 'node:os';
import { ignoringErrors } from '../../ignoring-errors.js';
import { lookUpAgain, system } from '../../system.js';
import type { OwnView } from './verdict.js';

/** The `f_type` of Linux's file systems that are direct. A missing one is only slower. */
const DIRECT_TYPES = {
  ext4: 0xef53,
  xfs: 0x5846_5342,
  btrfs: 0x9123_683e,
  zfs: 0x2fc1_2fc1,
  f2fs: 0xf2f5_2010,
  bcachefs: 0xca45_1a4e,
  tmpfs: 0x0102_1994,
  ramfs: 0x8584_58f6,
  overlay: 0x794c_7630,
};

/** Their names in the table of mounts. */
const DIRECT_NAMES = [...Object.keys(DIRECT_TYPES), 'rootfs', 'devtmpfs'];

/** These versions report a full queue, or a lack of descriptors, as they do a dead listener. */
const BLURRING_BUN = /^1\.[0-4]\./;

const DIGEST_LENGTH = 12;

/** @throws any error of the file system. */
export function viewOf(directory: string): OwnView {
  const { isLinux, refusesWhenBusy } = system();
  const { dev, ino } = fs.statSync(directory, { bigint: true });
  // A runtime may forbid both questions.
  const boot = isLinux ? ignoringErrors(() => fs.readFileSync('/proc/sys/kernel/random/boot_id', 'utf8')) : undefined;
  const kernel = boot ?? ignoringErrors(() => `${type()} ${hostname()}`) ?? unknown();
  const container = isLinux ? (ignoringErrors(() => fs.readlinkSync('/proc/self/ns/pid')) ?? unknown()) : '';
  return {
    mount: digestOf(`${kernel} ${dev}`),
    folder: digestOf(String(ino)),
    pids: digestOf(`${kernel} ${container}`),
    isDirect: ignoringErrors(() => isDirect(directory, dev)) ?? false,
    refusesWhenBusy,
    blursRefusals: BLURRING_BUN.test(process.versions.bun ?? ''),
  };
}

/** Returns a digest that equals no other. */
export function unknown(): string {
  return digestOf(randomUUID());
}

export function refresh(path: string, view: OwnView): void {
  if (!view.isDirect) lookUpAgain(path);
}

export function existsNow(path: string, view: OwnView): boolean {
  refresh(path, view);
  return fs.existsSync(path);
}

function isDirect(directory: string, device: bigint): boolean {
  const { isLinux, hasSocketFiles } = system();
  // On Windows, the real path of a share or of a folder of WSL is a UNC path.
  if (!hasSocketFiles) return !fs.realpathSync.native(directory).startsWith('\\\\');
  const found = fs.statfsSync(directory).type;
  // The numbers of macOS are not fixed, but its root is on a local disk.
  if (!isLinux) return found === fs.statfsSync('/').type;
  return Object.values(DIRECT_TYPES).includes(found) && !hasBorrowedType(device);
}

/** Returns true for a mount like 9p, which reports the `f_type` of its server (`v9fs_statfs`). */
function hasBorrowedType(device: bigint): boolean {
  // These are the bits of makedev(3). Only a mount without a disk has the major number 0.
  const major = (device >> 8n) & 0xfffn;
  const minor = (device & 0xffn) | ((device >> 20n) << 8n);
  if (major !== 0n) return false;
  const mounts = ignoringErrors(() => fs.readFileSync('/proc/self/mountinfo', 'utf8')) ?? '';
  // A subvolume of Btrfs has a device that no line names.
  const name = new RegExp(`^\\d+ \\d+ 0:${minor} .*? - (\\S+)`, 'm').exec(mounts)?.[1];
  return name !== undefined && !DIRECT_NAMES.includes(name);
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, DIGEST_LENGTH);
}
