/** A server frees the pieces of its leader's snapshot as it reads them, unless they are kept. */
import { LogStorage } from '@quorate/log';
import { MemoryDisk, VirtualClock } from '@quorate/ports';
import { NO_ZXID, OPEN_ACL_UNSAFE, OpCode } from '@quorate/protocol/internal';
import { Server, type ServerOptions } from '@quorate/server';
import { MemoryNetwork, MemoryStorage, type Sid, type Snapshot, type Storage } from '@quorate/zab';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

/** Just enough for a snapshot of 32 MiB. */
const ZNODES = 34;
const ZNODE_BYTES = 1_000_000;

type Parts = Pick<ServerOptions, 'storage'> & Partial<ServerOptions>;

function onDisk(clock: VirtualClock): LogStorage {
  return new LogStorage({ clock, disk: new MemoryDisk({ clock }) });
}

/** Lets server 1 catch up by a snapshot, and checks its data. Returns the number of freed bytes. */
function catchUp(partsOf: (clock: VirtualClock) => Parts, common: Partial<ServerOptions> = {}, znodes = ZNODES): number {
  const clock = new VirtualClock();
  const network = new MemoryNetwork({ clock });
  const failures: Error[] = [];
  function start(sid: Sid, parts: Parts = { storage: new MemoryStorage({ clock }).format({ ensembleId: 'test' }) }): Server {
    const config = { version: 0, voters: [1, 2, 3] };
    const ports = { clock, transport: network.transport(sid), onFailure: (error: Error) => failures.push(error) };
    const server = new Server({
      sid,
      config,
      tickTimeMs: 100,
      snapshotEvery: 16,
      limits: { committedLogTxns: 0 },
      ...ports,
      ...common,
      ...parts,
    });
    onTestFinished(() => server.stop());
    server.start();
    return server;
  }
  const [, other] = [start(2), start(3)];
  clock.advance(5_000);
  const port = other.accept({ send() {}, close() {} });
  const session = { sessionId: 0n, passwd: new Uint8Array(16), timeOut: 2_000 };
  port.receive({ kind: 'connect', protocolVersion: 0, lastZxidSeen: NO_ZXID, readOnly: false, ...session });
  for (let n = 0; n < znodes; n++) {
    clock.advance(10);
    const data = new Uint8Array(ZNODE_BYTES).fill(n);
    port.receive({ kind: 'request', xid: n + 1, request: { type: OpCode.create, path: `/n${n}`, data, acl: OPEN_ACL_UNSAFE, flags: 0 } });
  }
  clock.advance(5_000);

  let freedBytes = 0;
  const prototype = ArrayBuffer.prototype as ArrayBuffer & { transfer(length: number): ArrayBuffer };
  const { transfer } = prototype;
  const spy = vi.spyOn(prototype, 'transfer').mockImplementation(function (this: ArrayBuffer, length) {
    freedBytes += this.byteLength;
    return transfer.call(this, length);
  });
  onTestFinished(() => spy.mockRestore());
  const late = start(1, partsOf(clock));
  clock.advance(10_000);
  expect(failures).toEqual([]);
  expect(late.status.serving).toBe(true);
  expect(Buffer.compare(late.tree.serialize(), other.tree.serialize())).toBe(0);
  return freedBytes;
}

test.each([false, true])('a server on a disk frees the pieces (reconfigEnabled: %s)', (reconfigEnabled) => {
  expect(catchUp((clock) => ({ storage: onDisk(clock) }), { reconfigEnabled })).toBeGreaterThan((ZNODES - 1) * ZNODE_BYTES);
});

test("a smaller snapshot is left to the garbage collector, because a detached buffer slows the process's loops", () => {
  expect(catchUp((clock) => ({ storage: onDisk(clock) }), {}, ZNODES - 1)).toBe(0);
});

describe('the pieces stay whole', () => {
  function expectWhole(snapshot: Pick<Snapshot, 'pieces'> | undefined): void {
    expect(Buffer.concat(snapshot?.pieces ?? []).length).toBeGreaterThan((ZNODES - 1) * ZNODE_BYTES);
  }

  test('in a store in memory', () => {
    expect(catchUp((clock) => ({ storage: new MemoryStorage({ clock }) }))).toBe(0);
  });

  test('for a user who has replaced installSnapshot', () => {
    let kept: Snapshot | undefined;
    catchUp((clock) => {
      const storage: Storage = onDisk(clock);
      const install = storage.installSnapshot.bind(storage);
      storage.installSnapshot = (snapshot, runs, done) => {
        kept = snapshot;
        install(snapshot, runs, done);
      };
      return { storage };
    });
    expectWhole(kept);
  });

  test('for a trace of the effects', () => {
    let kept: Snapshot | undefined;
    catchUp((clock) => ({
      storage: onDisk(clock),
      onEffect: (effect) => {
        if (effect.type === 'restore') kept = effect.snapshot;
      },
    }));
    expectWhole(kept);
  });

  test('for the transport, and for a trace of the inputs', () => {
    const pieces: Uint8Array[] = [];
    catchUp((clock) => ({
      storage: onDisk(clock),
      onInput: (input) => {
        if (input.type === 'leaderMessage' && input.message.type === 'PIECE') pieces.push(input.message.bytes);
      },
    }));
    expectWhole({ pieces });
  });
});
