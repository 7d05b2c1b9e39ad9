/**
 * The files of the locks in one directory, as they are now and not as a mount has cached them.
 *
 * Linux's NFS client checks a directory when it is opened, and FUSE looks a name up again before it
 * creates a link. So a look opens the directory, and makes a `link` call that always fails.
 */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ignoringErrors } from '../../ignoring-errors.js';
import { removeFile } from '../../system.js';
import { lockOf, newName } from './lock-names.js';
import { existsNow, refresh, viewOf } from './own-view.js';
import type { OwnView } from './verdict.js';

export class LockFiles {
  readonly directory: string;
  readonly view: OwnView;

  constructor(directory: string) {
    this.directory = directory;
    this.view = viewOf(directory);
  }

  pathOf(name: string): string {
    return join(this.directory, name);
  }

  /** Returns the locks of which any file exists. */
  locks(): string[] {
    return [...new Set(readdirSync(this.directory).flatMap((name) => lockOf(name) ?? []))];
  }

  namesOf(lock: string): string[] {
    return readdirSync(this.directory).filter((name) => lockOf(name) === lock && this.has(name));
  }

  has(name: string): boolean {
    return existsNow(this.pathOf(name), this.view);
  }

  /** Creates an empty file, unless it exists. */
  create(name: string): void {
    try {
      writeFileSync(this.pathOf(name), '', { flag: 'wx' });
    } catch (error) {
      // FUSE says ENOENT if the other side removes the file before the call has returned.
      if (!['EEXIST', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
  }

  /** Removes a file, unless it is missing. */
  remove(name: string): void {
    removeFile(this.pathOf(name));
  }

  /** Removes a file that does no harm if it stays. */
  tidy(name: string): void {
    ignoringErrors(() => this.remove(name));
  }

  /** Makes a mount forget its list of the directory, as it does at a change from its own side. */
  refreshList(): void {
    if (this.view.isDirect) return;
    const scratch = newName('lock-0', 'scratch');
    ignoringErrors(() => this.create(scratch));
    this.tidy(scratch);
  }

  /** Makes a mount forget all names. A holder on its other side may have replaced any file. */
  refreshAll(): void {
    if (this.view.isDirect) return;
    this.refreshList();
    for (const name of readdirSync(this.directory)) refresh(this.pathOf(name), this.view);
  }
}
