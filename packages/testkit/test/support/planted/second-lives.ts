/** Mistakes that show only after a crash, a restart or a reconnection, and their sound twins. */
import { EventEmitter } from 'node:events';
import { type Disk, DiskError, MemoryDisk, VirtualClock } from '@quorate/ports';
import { diskSuite } from '@quorate/testkit';
import type { Sid } from '@quorate/zab';
import type { EnsembleMedium } from 'quorate';
import { type Broken, override, type Suite } from '../../../../../checks/harness/run-suite.ts';
import { checkMedium } from '../../../src/fast-check/index.js';
import { overBroker } from '../broker-transport.js';
import { journalStore } from '../journal-store.js';
import { inEveryFile } from '../sample-stores.js';
import { changed } from '../sample-transports.js';

/** Changes each opening of a disk. `create` is called once for the directory. */
function reopenedDisk(create: (clock: VirtualClock) => (inner: Disk) => Partial<Disk>): Suite {
  const world = () => {
    const clock = new VirtualClock();
    const [disk, change] = [new MemoryDisk({ clock }), create(clock)];
    const open = (inner: Disk = disk.reopen()): Disk => override(inner, change(inner));
    return { clock, open };
  };
  return (options) => diskSuite({ ...options, world });
}

/** Counts the bytes in flight for each peer, and resets that count at a close only if told to. */
function countsForEachPeer({ resets }: { readonly resets: boolean }): Suite {
  return changed(() => {
    const blocked = new Set<Sid>();
    return {
      transport: (inner) => ({
        start: (server) =>
          inner.start({
            onNotification: (...call) => server.onNotification(...call),
            onChannel(from, channel) {
              let pieces = 0;
              const handler = server.onChannel(
                from,
                override(channel, {
                  send: (message) => [(pieces += Number(message.type === 'PIECE')), channel.send(message)],
                  awaitRoom: (ready) => blocked.has(from) || channel.awaitRoom(ready),
                }),
              );
              return override(handler, { onClose: () => [pieces >= 8 && !resets && blocked.add(from), handler.onClose()] });
            },
          }),
      }),
    };
  });
}

type MediumBug = 'reconnects once' | 'renews ended listenings' | 'ends the old subscription' | 'subscribes on the old connection';

/** An adapter that subscribes again after each outage of its broker. */
function reconnectingMedium(bug?: MediumBug): Suite {
  return ({ test, seed }) =>
    test('checkMedium', async () => {
      let [connection, isUp, outages] = [new EventEmitter(), true, 0];
      const first = connection;
      const wanted = new Set<Parameters<EnsembleMedium['listen']>>();
      const medium: EnsembleMedium = {
        send: (address, packet) => isUp && connection.emit(address, packet),
        listen(...listening) {
          const used = (bug === 'subscribes on the old connection' ? first : connection).on(...listening);
          wanted.add(listening);
          return () => {
            if (bug !== 'renews ended listenings') wanted.delete(listening);
            (bug === 'ends the old subscription' ? used : connection).off(...listening);
          };
        },
      };
      function mendMedium(): void {
        [connection, isUp] = [new EventEmitter(), true];
        if (outages++ === 0 || bug !== 'reconnects once') for (const listening of wanted) connection.on(...listening);
      }
      await checkMedium(() => medium, { seed, runs: 1, timeoutMs: 300, breakMedium: () => (isUp = false), mendMedium });
    });
}

export const SECOND_LIFE_BUGS: Record<string, Broken> = {
  'a store appends behind a torn record': [journalStore('appends behind the tail'), /recovered and went on.*(ends before|expected)/],
  'a store appends behind a torn header': [journalStore('appends behind a short tail'), /recovered and went on/],
  'a store leaves whole records behind a torn one': [
    journalStore('leaves the tail'),
    /nothing that was lost returns.*recovered and went on/,
  ],
  'a store does not flush the directory that a killed process has left': [journalStore('trusts the directory'), /recovered and went on/],
  'a store leaves the file of an unfinished snapshot': [journalStore('leaves the staging file'), /went on: .*staging exists/],
  'a disk knows only the names that this process has created': [
    reopenedDisk((clock) => (inner) => {
      const created = new Set<string>();
      return {
        create(name, done) {
          if (created.has(name)) return clock.defer(() => done(new DiskError('EXISTS', name)));
          created.add(name);
          inner.remove(name, () => inner.create(name, done));
        },
        remove: (name, done) => [created.delete(name), inner.remove(name, done)],
      };
    }),
    /across restarts.*disk\.create/,
  ],
  'a disk answers true after a success': [
    reopenedDisk(() => (inner) => ({ remove: (name, done) => inner.remove(name, (error) => done(error ?? (true as never))) })),
    /disk\.remove/,
  ],
  'a disk reports a failure by an object without a code': [
    reopenedDisk(() => (inner) => ({
      remove: (name, done) => inner.remove(name, (error) => done(error && ({ message: error.message } as never))),
    })),
    /disk\.remove/,
  ],
  'a disk frees the lock when a refused process closes': [
    reopenedDisk((clock) => {
      let isLocked = false;
      return (inner) => ({
        lock(done) {
          const error = isLocked ? new DiskError('LOCKED', 'locked') : undefined;
          isLocked = true;
          clock.defer(() => done(error));
        },
        close: () => [(isLocked = false), inner.close()],
      });
    }),
    /a process that was refused frees no lock/,
  ],
  'a disk lets a write land after its close': [
    reopenedDisk((clock) => (inner) => {
      let isClosed = false;
      const delay = (write: () => void): void => clock.defer(() => (isClosed ? clock.setTimer(20, write) : write()));
      const late = inEveryFile((file) => ({
        write: (...call) => delay(() => file.write(...call)),
        read: (...call) => delay(() => file.read(...call)),
        flush: (done) => delay(() => file.flush(done)),
      }));
      return { ...late(inner, clock), close: () => [(isClosed = true), inner.close()] };
    }),
    /a write from before a close/,
  ],
  'a transport reconnects only once': [overBroker('reconnects once'), /after a second break/],
  'a transport still counts the bytes of a closed channel': [countsForEachPeer({ resets: false }), /a new channel has room/],
  'a medium reconnects only once': [reconnectingMedium('reconnects once'), /broken a second time/],
  'a medium renews a listening that has ended': [reconnectingMedium('renews ended listenings'), /renew only the listenings/],
  'a medium ends a listening on the old connection': [reconnectingMedium('ends the old subscription'), /had begun before the network/],
  'a medium listens on the old connection': [reconnectingMedium('subscribes on the old connection'), /when a listening began after/],
};

export const SOUND_TWINS: Record<string, Suite> = {
  'a store in one append-only file': journalStore(),
  'a disk in memory': reopenedDisk(() => () => ({})),
  'a transport over a broker': overBroker(),
  'a transport that counts for each peer': countsForEachPeer({ resets: true }),
  'a medium that reconnects': reconnectingMedium(),
};
