/** Finds the replica that is furthest behind its log, for the health of a coordinator. */
import { lagText, type MachineReplica } from '@quorate/machine/internal';

export interface NamedReplica {
  /** The words for the machine in a message, such as `the queue "mails"`. */
  readonly subject: string;
  readonly replica: Pick<MachineReplica, 'status'>;
}

/** Returns undefined if no replica lags. */
export function worstLag(replicas: readonly NamedReplica[]): { readonly reason: string; readonly lagMs: number } | undefined {
  let worst: ReturnType<typeof worstLag>;
  for (const { subject, replica } of replicas) {
    const { lagging, lagMs } = replica.status;
    if (lagging && lagMs >= (worst?.lagMs ?? 0)) worst = { reason: `this instance's copy of ${subject} ${lagText(lagMs)}`, lagMs };
  }
  return worst;
}
