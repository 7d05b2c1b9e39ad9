/** Mistakes that the author of a transport may make. */
import type { Clock } from '@quorate/ports';
import type { ByteChannel, ByteChannelHandler, Notification, Sid } from '@quorate/zab';
import { override, type SampleTransport } from '../../../../../checks/harness/run-suite.ts';
import { overBroker } from '../broker-transport.js';
import { changed, inFrames, notifying, overBytes, sending } from '../sample-transports.js';
import { setEndlessTimer } from './endless-timer.js';

/** The bugs that show only in a failover, on an old channel, after a break or after a stop. */
export const LATE_BUGS = {
  'keeps one vote for all peers': changed((clock) => {
    const slot: [Sid, Notification][] = [];
    return {
      transport: (inner) => ({
        notify(...vote) {
          slot[0] = vote;
          clock.defer(() => slot.splice(0).map((newest) => inner.notify(...newest)));
        },
      }),
    };
  }),
  'has a sequence number of 16 bits': sending((message, { length }) => (length > 0x1_0000 ? [] : [message])),
  'never notices the loss of the last message': overBroker('reconnects in silence'),
  'has a timer that outlives stop': changed((clock) => {
    setEndlessTimer(clock, 1_000);
    return {};
  }),
};

function closeAfter(clock: Clock, ms: number, channel: { close(): void }): object {
  clock.setTimer(ms, () => channel.close());
  return {};
}

export const TRANSPORT_BUGS = {
  'throttles its votes with one timestamp for all peers': changed((clock) => {
    let sentAtMs = -Infinity;
    return {
      transport: (inner) => ({
        notify(to, vote) {
          if (clock.now() - sentAtMs < 5) return;
          sentAtMs = clock.now();
          inner.notify(to, vote);
        },
      }),
    };
  }),
  'drops a vote of an older round': changed(() => {
    const rounds = new Map<Sid, number>();
    return {
      transport: (inner) => ({
        notify(to, vote) {
          if (vote.electionEpoch < (rounds.get(to) ?? 0)) return;
          rounds.set(to, vote.electionEpoch);
          inner.notify(to, vote);
        },
      }),
    };
  }),
  'writes the epoch of a vote without a sign': notifying((sent) => ({
    ...sent,
    vote: { ...sent.vote, peerEpoch: sent.vote.peerEpoch >>> 0 },
  })),
  'never cancels its timeout for connecting': changed((clock) => ({
    transport: (inner) => ({
      open(to, handler) {
        const channel = inner.open(to, { onMessage: (message) => handler.onMessage(message), onClose });
        const timer = clock.setTimer(10_000, onClose);
        function close(): void {
          timer.cancel();
          channel.close();
        }
        function onClose(): void {
          close();
          handler.onClose();
        }
        return override(channel, { close });
      },
    }),
  })),
  'counts headers as in flight, and never as arrived': changed(() => ({
    channel(inner) {
      let inFlight = 0;
      return {
        send(message) {
          inFlight += 8;
          inner.send(message);
        },
        awaitRoom: (ready) => inFlight < 192 * 1024 && inner.awaitRoom(ready),
      };
    },
  })),
  'lets heartbeats overtake its queue': changed((clock) => ({
    channel: (inner) => ({
      send: (message) => (message.type === 'PING' ? inner.send(message) : clock.defer(() => inner.send(message))),
      awaitRoom: (ready) => clock.defer(() => inner.awaitRoom(ready)),
      close: () => clock.defer(() => inner.close()),
    }),
  })),
  'keeps the keep-alive of a closed channel': changed((clock) => ({
    channel() {
      setEndlessTimer(clock, 15_000);
      return {};
    },
  })),
  'caches the encoding of a run by its zxid': changed(() => {
    const cache = new Map<number, readonly Uint8Array[]>();
    return {
      channel: (inner) => ({
        send(message) {
          if (message.type !== 'PROPOSAL') return inner.send(message);
          const { zxid } = message.run;
          const payloads = cache.get(zxid >>> 0) ?? message.run.payloads;
          cache.set(zxid >>> 0, payloads);
          inner.send({ ...message, run: { zxid, payloads } });
        },
      }),
    };
  }),
  'sends no vote to a peer whose channel has closed': changed(() => {
    const gone = new Set<Sid>();
    return {
      transport: (inner) => ({
        notify: (to, vote) => gone.has(to) || inner.notify(to, vote),
        open(to, handler) {
          gone.delete(to);
          return inner.open(to, override(handler, { onClose: () => [gone.add(to), handler.onClose()] }));
        },
      }),
    };
  }),
  'has one list of waiters for all channels': changed(() => {
    const waiters = new Set<() => void>();
    return {
      channel: (inner) => ({
        awaitRoom(ready) {
          waiters.add(ready);
          inner.awaitRoom(() => waiters.delete(ready) && ready());
        },
        close: () => [waiters.clear(), inner.close()],
      }),
    };
  }),
};

/** Changes both ends of every byte channel. `create` is called once for each transport. */
function byteChannels(create: (clock: Clock) => (inner: ByteChannel) => Partial<ByteChannel>): SampleTransport {
  return overBytes((inner, clock) => {
    const change = create(clock);
    const wrap = (channel: ByteChannel): ByteChannel => override(channel, change(channel));
    return { start: (accept) => inner.start((channel) => accept(wrap(channel))), open: (to, handler) => wrap(inner.open(to, handler)) };
  });
}

const NOBODY = 99;

export const BYTE_BUGS = {
  'numbers its chunks with a signed short': inFrames((chunk, { index }) => (index > 0x7fff ? [] : [chunk])),
  'sends bytes as text': inFrames((chunk) => [new TextEncoder().encode(new TextDecoder().decode(chunk))]),
  'exceeds the message size of its broker': inFrames((chunk) => (chunk.length > 2 ** 20 ? [] : [chunk])),
  'lets a small chunk overtake a compressed one': byteChannels((clock) => (inner) => ({
    send: (bytes) => (bytes.length > 8_192 ? clock.defer(() => inner.send(bytes)) : inner.send(bytes)),
  })),
  'does not renew the lease of a channel': byteChannels((clock) => (inner) => closeAfter(clock, 30_000, inner)),
  'keeps one channel for each peer': overBytes((inner) => {
    const channels = new Map<Sid, ByteChannel>();
    return {
      open(to, handler) {
        channels.get(to)?.close();
        return channels.set(to, inner.open(to, handler)).get(to) as ByteChannel;
      },
    };
  }),
  'never resets its count of failed attempts': overBytes((inner) => {
    const failures: Sid[] = [];
    const counting = (to: Sid, handler: ByteChannelHandler) => override(handler, { onClose: () => [failures.push(to), handler.onClose()] });
    return { open: (to, handler) => inner.open(failures.filter((sid) => sid === to).length >= 10 ? NOBODY : to, counting(to, handler)) };
  }),
  'polls its inbox after stop': overBytes((inner, clock) => ({ start: (accept) => [setEndlessTimer(clock, 500), inner.start(accept)] })),
  'waits for a drain that has already happened': byteChannels(() => (inner) => {
    let needsDrain = false;
    return {
      send(bytes) {
        needsDrain ||= bytes.length > 2 ** 19;
        inner.send(bytes);
      },
      awaitRoom: (ready) => needsDrain || inner.awaitRoom(ready),
    };
  }),
  'shares a send buffer among its channels': byteChannels(() => {
    const buffer = new Uint8Array(2 ** 16);
    return (inner) => ({
      send(bytes) {
        if (bytes.length > buffer.length) return inner.send(bytes);
        buffer.set(bytes);
        inner.send(buffer.subarray(0, bytes.length));
      },
    });
  }),
};
