import type { Clock } from '@quorate/ports';
import type { Channel, ChannelHandler, Completion, Message, Storage, Transport } from '@quorate/zab';

/** Returns a storage that completes before flushing, like a disk with a volatile cache. */
export function earlyCompletions(storage: Storage, clock: Clock): Storage {
  const early = (done: Completion): Completion => {
    clock.defer(() => done());
    return () => {};
  };
  return {
    ...storage,
    append: (run, done) => storage.append(run, early(done)),
    truncate: (zxid, done) => storage.truncate(zxid, early(done)),
    saveAcceptedEpoch: (epoch, done) => storage.saveAcceptedEpoch(epoch, early(done)),
    saveCurrentEpoch: (epoch, done) => storage.saveCurrentEpoch(epoch, early(done)),
    mend: (runs, done) => storage.mend(runs, early(done)),
    installSnapshot: (snapshot, runs, done) => storage.installSnapshot(snapshot, runs, early(done)),
  };
}

/** Returns a storage that completes before flushing once its server has restarted. */
export function lyingOnceUsed(storage: Storage, clock: Clock): Storage {
  const honest = { ...storage };
  const lying = earlyCompletions(storage, clock);
  const wrapped: Storage = {
    ...storage,
    recover: (done) =>
      storage.recover((result) => {
        Object.assign(wrapped, !(result instanceof Error) && result.acceptedEpoch > 0 ? lying : honest);
        done(result);
      }),
  };
  return wrapped;
}

/** Returns a storage that ignores one kind of order but reports success. */
export function forgetful(storage: Storage, clock: Clock, forgotten: 'saveAcceptedEpoch' | 'saveCurrentEpoch'): Storage {
  return { ...storage, [forgotten]: (_epoch: number, done: Completion): void => clock.defer(() => done()) };
}

/** Returns a transport that lets `alter` drop or replace each message on a learner channel. */
export function altered(transport: Transport, alter: (message: Message) => readonly Message[]): Transport {
  const near = (channel: Channel): Channel => ({
    send: (message) => {
      for (const one of alter(message)) channel.send(one);
    },
    awaitRoom: (ready) => channel.awaitRoom(ready),
    close: () => channel.close(),
  });
  return {
    start: (handler) =>
      transport.start({
        onNotification: (from, notification) => handler.onNotification(from, notification),
        onChannel: (from, channel) => handler.onChannel(from, near(channel)),
      }),
    notify: (to, notification) => transport.notify(to, notification),
    open: (to, handler: ChannelHandler) => near(transport.open(to, handler)),
    stop: () => transport.stop(),
  };
}
