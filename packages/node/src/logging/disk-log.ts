/** Tells the operator of slow disks: that of this server, and those of its peers. */
import { describeDiskTrouble, type Replica } from '@quorate/zab/internal';
import { slowDisksText, WAITING_REPEAT_MS } from './waiting-text.js';

export type DiskView = Pick<Replica, 'sid' | 'status' | 'diskTrouble' | 'slowDisks'>;

interface Output {
  warn(message: string): void;
  info(message: string): void;
}

export class DiskLog {
  readonly #output: Output;
  /** The kind of trouble that was last logged, which is empty for none, and the time of that. */
  #logged = { kind: '', atMs: 0 };

  constructor(output: Output) {
    this.#output = output;
  }

  /** Logs each change, and a lasting trouble every `WAITING_REPEAT_MS`. */
  look(view: DiskView, nowMs: number): void {
    const { diskTrouble, slowDisks, status } = view;
    const kind = String(diskTrouble === undefined ? slowDisks : [diskTrouble.operation, diskTrouble.isHung, status.sick]);
    if (kind === this.#logged.kind && (kind === '' || nowMs - this.#logged.atMs < WAITING_REPEAT_MS)) return;
    this.#logged = { kind, atMs: nowMs };
    if (kind === '') this.#output.info('no disk is slow any more');
    else this.#output.warn(warningOf(view));
  }
}

function warningOf({ diskTrouble, slowDisks, status }: DiskView): string {
  if (diskTrouble === undefined) return `${slowDisksText(slowDisks)}: stop no other server until that has ended`;
  const effect = status.sick === true ? ' This server serves no clients until its disk keeps up with the others.' : '';
  return `the disk is slow: ${describeDiskTrouble(diskTrouble)}.${effect} Check the volume of the data directory`;
}
