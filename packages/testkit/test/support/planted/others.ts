/** Further mistakes, in all kinds of parts. */
import { NO_ZXID, OpCode } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { override } from '../../../../../checks/harness/run-suite.ts';
import { changedConnection } from '../sample-connections.js';
import { changedDisk, inEveryFile } from '../sample-stores.js';
import { changed, inFrames } from '../sample-transports.js';
import { tableStore } from '../table-store.js';
import { receiving, recode, requesting } from './connections.js';

function replacing(type: number, fields: object) {
  return requesting((message) =>
    message.kind === 'request' && message.request.type === type ? { ...message, request: { ...message.request, ...fields } } : message,
  );
}

export const OTHER_BUGS = {
  'a transport numbers its votes with one byte': changed(() => {
    let votes = 0;
    return { transport: (inner) => ({ notify: (...vote) => ++votes < 256 && inner.notify(...vote) }) };
  }),
  'a transport sends no vote while it has a channel to that peer': changed(() => {
    const connected = new Set<Sid>();
    return {
      transport: (inner) => ({
        notify: (to, vote) => connected.has(to) || inner.notify(to, vote),
        open: (to, handler) =>
          connected.add(to) && inner.open(to, override(handler, { onClose: () => [connected.delete(to), handler.onClose()] })),
      }),
    };
  }),
  'a transport puts off its batch of votes at each new one': changed((clock) => {
    let timer: { cancel(): void } | undefined;
    return {
      transport: (inner) => ({
        notify(...vote) {
          timer?.cancel();
          timer = clock.setTimer(1, () => inner.notify(...vote));
        },
      }),
    };
  }),
  'a transport drops an ACK below the last one to any peer': changed(() => {
    let highest = 0;
    return {
      channel: (inner) => ({
        send(message) {
          if (message.type === 'ACK') highest = Math.max(highest, message.zxid);
          if (message.type !== 'ACK' || message.zxid === highest) inner.send(message);
        },
      }),
    };
  }),
  'a byte transport loses a chunk when its ring wraps': inFrames((chunk, { index }) => (index === 50_000 ? [] : [chunk])),
  'a store saves only one snapshot after each start': tableStore((db, sound) => {
    let saves = 0;
    return { saveSnapshot: (zxid, pieces, done) => (saves++ > 0 ? db.commit(done) : sound.saveSnapshot(zxid, pieces, done)) };
  }),
  'a store takes every save after an installed snapshot for superseded': tableStore((db, sound) => ({
    saveSnapshot: (zxid, pieces, done) => (db.installs > 0 ? db.commit(done) : sound.saveSnapshot(zxid, pieces, done)),
  })),
  'a store merges a mark into the old one': tableStore((db, sound) => ({
    saveMark: (mark, done) => sound.saveMark(mark && { ...db.tables.mark, ...mark }, done),
  })),
  'a disk reserves room by writing zeros from the start': changedDisk(
    inEveryFile((file) => ({ reserve: (length, done) => file.write(0, new Uint8Array(length), done) })),
  ),
  'a store keeps equal pieces once': tableStore((_, sound) => ({
    saveSnapshot: (zxid, pieces, done) =>
      sound.saveSnapshot(zxid, new Map([...pieces].map((piece) => [piece.length === 100 ? piece.join() : piece, piece])).values(), done),
  })),
  'a connection forgets lastZxidSeen': requesting((message) =>
    message.kind === 'connect' ? { ...message, lastZxidSeen: NO_ZXID } : message,
  ),
  'a connection garbles a login': replacing(OpCode.auth, { auth: Uint8Array.of(1) }),
  'a connection does not restore persistent watches': replacing(OpCode.setWatches2, { persistentWatches: [] }),
  'a connection cuts numbers to 32 bits': receiving((message) => recode(message, (leaf) => (typeof leaf === 'number' ? leaf | 0 : leaf))),
  'a connection writes the version -1 without a sign': requesting((message) =>
    recode(message, (leaf) => (leaf === -1 ? 2 ** 31 - 1 : leaf)),
  ),
  'a connection holds an event back until the next reply': changedConnection(() => (handler) => {
    const held: Parameters<typeof handler.onMessage>[0][] = [];
    return {
      handler: {
        onMessage: (message) => held.push(message) && message.kind !== 'event' && held.splice(0).map((each) => handler.onMessage(each)),
      },
    };
  }),
  'a connection reports its own abort': changedConnection((clock) => (handler) => ({
    connection: (inner) => ({ abort: () => [inner.close(), clock.defer(() => handler.onClose())] }),
  })),
  'a connection does not know persistent watches': changedConnection(() => () => ({
    connection: (inner) => ({
      send: (message) => (message.kind === 'request' && message.request.type === OpCode.addWatch) || inner.send(message),
    }),
  })),
};
