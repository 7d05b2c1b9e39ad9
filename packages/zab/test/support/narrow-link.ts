import type { Clock, Timer } from '@quorate/ports';
import type { ChannelHandler } from '@quorate/zab';

export interface NarrowLink {
  /** The time for which each txn from its leader occupies a server's link. Later messages wait. */
  txnMs: number;
  /** True if a close arrives at once, and the messages that wait are lost. */
  resets?: boolean;
}

/** Returns a handler that passes on what arrives in order, and takes `link.txnMs` for each txn. */
export function behindNarrowLink(handler: ChannelHandler, clock: Clock, link: NarrowLink): ChannelHandler {
  const queue: { readonly txns: number; readonly arrive: () => void }[] = [];
  let isBusy = false;
  let timer: Timer | undefined;
  const pass = (): void => {
    while (!isBusy) {
      const next = queue.shift();
      if (next === undefined) return;
      isBusy = next.txns * link.txnMs > 0;
      if (isBusy) timer = clock.setTimer(next.txns * link.txnMs, () => finish(next.arrive));
      else next.arrive();
    }
  };
  const finish = (arrive: () => void): void => {
    isBusy = false;
    arrive();
    pass();
  };
  const add = (txns: number, arrive: () => void): void => {
    queue.push({ txns, arrive });
    pass();
  };
  return {
    onMessage: (message) => add('run' in message ? message.run.payloads.length : 0, () => handler.onMessage(message)),
    onClose() {
      if (link.resets !== true) return add(0, () => handler.onClose());
      timer?.cancel();
      handler.onClose();
    },
  };
}
