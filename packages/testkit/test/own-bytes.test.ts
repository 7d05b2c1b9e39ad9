/** The bytes that reach a user's part are exactly its own, so `postMessage` may transfer them. */
import { Client, type Connector } from '@quorate/client';
import { LogStorage } from '@quorate/log';
import { type Clock, MemoryDisk, SeededRandom, VirtualClock } from '@quorate/ports';
import { virtualEnsemble } from '@quorate/testkit';
import {
  type Application,
  framed,
  MemoryByteNetwork,
  MemoryNetwork,
  MemoryStorage,
  Replica,
  type Run,
  type Sid,
  type Storage,
  type Transport,
  zookeeperWire,
} from '@quorate/zab/internal';
import { describe, expect, test } from 'vitest';
import { MemoryPeerStreams } from '../../../checks/harness/memory-peer-streams.ts';

const SIDS = [1, 2, 3];

function arraysIn(value: unknown): Uint8Array[] {
  if (value instanceof Uint8Array) return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(arraysIn) : [];
}

/** The calls that got bytes, and those among them that got a view of a larger array. */
class Observer {
  readonly calls = new Set<string>();
  readonly views = new Set<string>();

  look(call: string, value: unknown): void {
    for (const bytes of arraysIn(value)) {
      this.calls.add(call);
      if (bytes.length !== bytes.buffer.byteLength) this.views.add(call);
    }
  }

  /** Takes the bytes away from their sender, as `postMessage` with a transfer list does. */
  transfer<T>(call: string, value: T): T {
    this.look(call, value);
    return structuredClone(value, { transfer: arraysIn(value).map(({ buffer }) => buffer as ArrayBuffer) });
  }

  /** Lets a channel transfer what it sends. */
  channel<C extends { send(sent: never): void }>(channel: C): C {
    const send = channel.send.bind(channel);
    return Object.assign(channel, { send: (sent: never) => send(this.transfer('send', sent)) });
  }
}

interface Parts {
  transport?(sid: Sid): Transport;
  storage?(sid: Sid): Storage;
}

/** Commits requests, lets server 1 catch up by a snapshot, and restarts all. Returns their sums. */
function play(clock: VirtualClock, parts: Parts, application = new Observer()): number[] {
  const network = new MemoryNetwork({ clock });
  const stores = SIDS.map(() => new MemoryStorage({ clock }));
  const [sums, replicas] = [[0, 0, 0], [] as Replica[]];
  function start(sid: Sid): void {
    const at = sid - 1;
    sums[at] = 0;
    const methods: Application = {
      deliver(run: Run) {
        application.look('deliver', run);
        sums[at] = run.payloads.reduce((sum, payload) => sum + (payload[0] as number), sums[at] as number);
      },
      snapshot: () => [Buffer.from(String(sums[at]).padEnd(100_000))],
      restore(pieces) {
        application.look('restore', pieces);
        sums[at] = Number(Buffer.concat(pieces).toString());
      },
      onRequest(_from, payload) {
        application.look('onRequest', payload);
        replicas[at]?.propose(payload);
      },
      heartbeat: () => Buffer.from('alive'),
      onHeartbeat: (_from, payload) => application.look('onHeartbeat', payload),
      onStatus() {},
    };
    replicas[at] = new Replica({
      sid,
      clock,
      tickTimeMs: 100,
      snapshotEvery: 7,
      config: { version: 0, voters: SIDS },
      founding: { id: `founder ${sid}`, fromNothing: true },
      transport: parts.transport?.(sid) ?? network.transport(sid),
      storage: parts.storage?.(sid) ?? (stores[at] as Storage),
      application: methods,
      reconfiguration: {
        inTxn: (payload) => void application.look('inTxn', payload),
        inSnapshot: (snapshot) => void application.look('inSnapshot', snapshot),
        proposeNoOp() {},
      },
    });
    replicas[at].start();
  }
  function restart(sids: readonly Sid[]): void {
    for (const replica of replicas) replica.stop();
    for (const sid of sids) start(sid);
    clock.advance(10_000);
  }
  restart(SIDS);
  restart([2, 3]);
  for (let i = 0; i < 40; i++) {
    for (const replica of replicas) replica.request(Buffer.allocUnsafe(1 + (i % 4) * 20_000).fill(1));
    clock.advance(10);
  }
  expect(replicas.filter(({ isCongested }) => isCongested)).toEqual([]);
  restart(SIDS);
  restart(SIDS);
  for (const replica of replicas) replica.stop();
  return sums;
}

function onFrames(clock: Clock): Required<Parts> {
  const [network, random] = [new MemoryByteNetwork({ clock }), new SeededRandom(1)];
  const disks = SIDS.map(() => new MemoryDisk({ clock }));
  return {
    transport: (sid) => framed(network.transport(sid), { sid, clock, random }),
    storage: (sid) => new LogStorage({ clock, disk: (disks[sid - 1] as MemoryDisk).reopen() }),
  };
}

function onPackets(clock: Clock, observer?: Observer): Parts {
  const [network, random] = [new MemoryByteNetwork({ clock }), new SeededRandom(1)];
  class Streams extends MemoryPeerStreams {
    override start(accept: Parameters<MemoryPeerStreams['start']>[0]): void {
      super.start((stream) => accept(observer?.channel(stream) ?? stream));
    }
  }
  return {
    transport: (sid) => zookeeperWire(new Streams(network, sid), { sid, peers: SIDS, electionAddress: `host:${sid}`, clock, random }),
  };
}

describe("Zab gives its own copies to a user's", () => {
  const kinds: Record<string, (clock: Clock, observer: Observer) => Parts> = {
    transport(clock, observer) {
      const inner = onFrames(clock);
      const wrap = (transport: Transport): Transport => ({
        start: (handler) => transport.start({ ...handler, onChannel: (from, end) => handler.onChannel(from, observer.channel(end)) }),
        open: (to, handler) => observer.channel(transport.open(to, handler)),
        notify: (to, vote) => transport.notify(to, vote),
        stop: () => transport.stop(),
      });
      return { transport: (sid) => wrap(inner.transport(sid)) };
    },
    "streams for ZooKeeper's packets": onPackets,
    'store, also if that extends one of ours'(clock, observer) {
      class Store extends MemoryStorage {
        override append(...[run, done]: Parameters<Storage['append']>): void {
          super.append(observer.transfer('append', run), done);
        }
        override installSnapshot(...[snapshot, runs, done]: Parameters<Storage['installSnapshot']>): void {
          super.installSnapshot(observer.transfer('installSnapshot', snapshot), observer.transfer('installSnapshot', runs), done);
        }
      }
      const stores = SIDS.map(() => new Store({ clock }));
      return { ...onFrames(clock), storage: (sid) => stores[sid - 1] as Store };
    },
    disk(clock, observer) {
      const disks = SIDS.map(() => new MemoryDisk({ clock }));
      function storage(sid: Sid): Storage {
        const disk = (disks[sid - 1] as MemoryDisk).reopen();
        for (const method of ['create', 'open'] as const) {
          const open = disk[method].bind(disk);
          disk[method] = (name, done) =>
            open(name, (file) => {
              if (file instanceof Error) return done(file);
              const write = file.write.bind(file);
              file.write = (offset, bytes, written) => write(offset, observer.transfer('write', bytes), written);
              done(file);
            });
        }
        return new LogStorage({ clock, disk });
      }
      return { storage };
    },
  };

  test.each(Object.entries(kinds))('%s', (_, partsOn) => {
    const [clock, observer] = [new VirtualClock(), new Observer()];
    expect(play(clock, partsOn(clock, observer))).toEqual([80, 80, 80]);
    expect(observer.calls.size).toBeGreaterThan(0);
    expect([...observer.views]).toEqual([]);
  });
});

test.each<[string, (clock: Clock) => Parts]>([
  ['memory', () => ({})],
  ['frames and a log', onFrames],
  ["ZooKeeper's packets", onPackets],
])('an application on %s gets no view of a larger array', (_, partsOn) => {
  const [clock, observer] = [new VirtualClock(), new Observer()];
  play(clock, partsOn(clock), observer);
  expect([...observer.calls].sort()).toEqual(['deliver', 'inSnapshot', 'inTxn', 'onHeartbeat', 'onRequest', 'restore']);
  expect([...observer.views]).toEqual([]);
});

test("a user's link and connection may transfer and change what they get", async () => {
  await using ensemble = await virtualEnsemble({ servers: 1 });
  const { clock } = ensemble;
  const observer = new Observer();
  let disconnect = (): void => {};
  const connector: Connector = {
    servers: 1,
    connect(_index, handler) {
      const port = ensemble.accept({
        send(message) {
          const moved = observer.transfer('link', message);
          if (message.kind === 'reply' && message.response !== undefined && 'children' in message.response)
            (message.response.children as string[]).length = 0;
          clock.defer(() => handler.onMessage(moved));
        },
        close: () => clock.defer(() => handler.onClose()),
      });
      clock.defer(() => handler.onOpen());
      disconnect = () => handler.onClose();
      return { send: (message) => port.receive(observer.transfer('connection', message)), close: () => port.closed() };
    },
  };
  const client = await ensemble.settle(Client.connect({ connector, clock }));
  await client.addAuth('digest', 'owner:password');
  await client.create('/a', 'hello', { acl: [{ perms: 31, id: { scheme: 'auth', id: '' } }] });
  for (let i = 0; i < 100; i++) await client.create(`/a/${i}`);
  for (let round = 0; round < 3; round++) {
    expect(String((await client.getData('/a')).data)).toBe('hello');
    expect((await client.getChildren('/a')).children).toHaveLength(100);
    await client.multiRead([{ op: 'getData', path: '/a' }]);
    disconnect();
    await ensemble.advance(2_000);
  }
  expect([...observer.views]).toEqual([]);
  await client.close();
});
