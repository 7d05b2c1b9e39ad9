/** The member of `{ join }`. */

import type { Logger } from '../../logging/logger.js';
import type { EnsembleMember } from '../join/ensemble-member.js';
import { joinWatched } from '../join/join-ensemble.js';
import type { JoinOptions } from '../join/join-options.js';
import type { HostStatus } from './host-monitor.js';
import type { HostedServer } from './hosted-server.js';

/** The member of a thread, from its start to its end. It is known long before it is ready. */
export class MemberWatch {
  #member: EnsembleMember | undefined;

  readonly #onNews: () => void;

  /** @param onNews is called when the member becomes ready, or ceases to be. */
  constructor(onNews: () => void) {
    this.#onNews = onNews;
  }

  readonly follow = (member: EnsembleMember): void => {
    this.#member = member;
    member.watchReadiness(this.#onNews);
    void member.ended.then(() => {
      if (this.#member === member) this.#member = undefined;
    });
  };

  explain(status: HostStatus): HostStatus {
    const { problem = status.problem, report } = this.#member?.outlook ?? {};
    return { ...status, problem, report };
  }
}

export async function hostMember(options: JoinOptions, log: Logger, signal: AbortSignal, watch: MemberWatch): Promise<HostedServer> {
  // Any program may come through a client port.
  const servesCoordinators = !(options.server?.client || options.server?.secureClient || options.server?.webSocket);
  const { client, member } = await joinWatched({ ...options, servesCoordinators, log, signal, handleSigterm: false }, watch.follow);
  void client.close().catch(() => {});
  return {
    ended: member.ended,
    accept(link) {
      if (member.server !== undefined) return member.server.accept(link);
      queueMicrotask(() => link.close());
      return { receive() {}, heard() {}, closed() {} };
    },
    admitPlainUser: () => member.admitPlainUser(),
    retire: () => member.retire(),
    close: () => member.close(),
  };
}
