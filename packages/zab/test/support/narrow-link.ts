import type { Clock } from '@quorate/ports';
import type { ChannelHandler } from '@quorate/zab';

/** Returns a handler that passes on what arrives in order, and takes `link.txnMs` for each txn. */
export function behindNarrowLink(handler: ChannelHandler, clock: Clock, link: { readonly txnMs: number }): ChannelHandler {
  const queue: { readonly txns: number; readonly arrive: () => void }[] = [];
  let isBusy = false;
  const pass = (): void => {
    while (!isBusy) {
      const next = queue.shift();
      if (next === undefined) return;
      isBusy = next.txns * link.txnMs > 0;
      if (isBusy) clock.setTimer(next.txns * link.txnMs, () => finish(next.arrive));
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
    onClose: () => add(0, () => handler.onClose()),
  };
}
