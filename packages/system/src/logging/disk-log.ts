/** Tells the operator of slow disks, this server's and its peers', and of its own bad link. */
import { describeDiskTrouble, linkObstacleOf, type Replica } from '@quorate/zab/internal';
import { slowDisksText, WAITING_REPEAT_MS } from './waiting-text.js';

export type DiskView = Pick<Replica, 'sid' | 'status' | 'diskTrouble' | 'slowDisks'>;

interface Output {
  warn(message: string): void;
  info(message: string): void;
}

const BAD_LINK = 'link';

export class DiskLog {
  readonly #output: Output;
  /** The kind of trouble that was last logged, which is empty for none, and the time of that. */
  #logged = { kind: '', atMs: 0 };

  constructor(output: Output) {
    this.#output = output;
  }

  /** Logs each change, and a lasting trouble every `WAITING_REPEAT_MS`. */
  look(view: DiskView, nowMs: number): void {
    const kind = kindOf(view);
    const before = this.#logged;
    if (kind === before.kind && (kind === '' || nowMs - before.atMs < WAITING_REPEAT_MS)) return;
    this.#logged = { kind, atMs: nowMs };
    if (kind !== '') this.#output.warn(warningOf(view));
    else if (before.kind !== BAD_LINK) this.#output.info('no disk is slow any more');
    else if (view.status.serving) this.#output.info('the link to the leader keeps up again');
  }
}

function kindOf(view: DiskView): string {
  const { diskTrouble, slowDisks, status } = view;
  if (linkObstacleOf(view) !== undefined) return BAD_LINK;
  return String(diskTrouble === undefined ? slowDisks : [diskTrouble.operation, diskTrouble.isHung, status.sick]);
}

function warningOf(view: DiskView): string {
  const { diskTrouble, slowDisks, status } = view;
  const link = linkObstacleOf(view);
  if (link !== undefined) return `this server serves no clients, because ${link}. Check the network to server ${status.leader}`;
  if (diskTrouble === undefined) return `${slowDisksText(slowDisks)}: stop no other server until that has ended`;
  const effect = status.sick === true ? ' This server serves no clients until its disk keeps up with the others.' : '';
  return `the disk is slow: ${describeDiskTrouble(diskTrouble)}.${effect} Check the volume of the data directory`;
}
