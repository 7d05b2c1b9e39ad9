/** Records every `Peer` and `Replica` of a process, through their public members alone. */
import type { Channel, Peer, Replica, ReplicaOptions, TransportHandler } from '@quorate/zab';
import { Recording } from './recording.ts';

type Method = (...args: unknown[]) => unknown;
type Note = (name: string, args: readonly unknown[]) => void;

const PORTS = ['storage', 'transport', 'clock', 'application', 'reconfiguration', 'quickRestart', 'flowControl'];
/** The calls that return a further port. */
const RETURNED: Readonly<Record<string, string>> = { 'transport.open': 'channel', 'clock.setTimer': 'timer' };

/** The build of the packages has a copy of this file, so both copies share their state. */
const shared = globalThis as { quorateRecording?: Recording };

/** Begins the recording that receives all further events of this process. */
export function beginRecording(focus: number | undefined): Recording {
  shared.quorateRecording = new Recording(focus);
  return shared.quorateRecording;
}

export function probePeer(original: typeof Peer): typeof Peer {
  const { step } = original.prototype;
  original.prototype.step = function (this: Peer, input) {
    try {
      step.call(this, input);
    } finally {
      // No effect carries the reasons, but logs and errors show them.
      const { sid, effects, noLeaderReasons, members } = this;
      shared.quorateRecording?.add('Peer', sid, 'step', { input, effects, noLeaderReasons, members });
    }
  };
  return original;
}

export function probeReplica(original: typeof Replica): typeof Replica {
  return new Proxy(original, {
    construct(target, [options]: [ReplicaOptions]) {
      // The steps of the peer already have the inputs and effects.
      const note: Note = (name, args) =>
        shared.quorateRecording?.add('Replica', options.sid, name, name === 'onInput' || name === 'onEffect' ? [] : args);
      const probed = Object.entries(options).map(([name, value]) => {
        if (typeof value === 'function') return [name, probeMethod(value, options, name, note)];
        return [name, PORTS.includes(name) ? probePort(value, name, note) : value];
      });
      return new target(Object.fromEntries(probed));
    },
  });
}

function probePort<Port>(port: Port, name: string, note: Note): Port {
  if (typeof port !== 'object' || port === null) return port;
  const methods = new Map<string, { readonly original: unknown; readonly probed: Method }>();
  // The target is empty, because a proxy may not replace the methods of a frozen object.
  return new Proxy({} as Port & object, {
    has: (_, key) => key in port,
    get(_, key) {
      const original: unknown = Reflect.get(port, key);
      if (typeof original !== 'function' || typeof key === 'symbol') return original;
      const known = methods.get(key);
      if (known?.original === original) return known.probed;
      const probed = probeMethod(original as Method, port, `${name}.${key}`, note);
      methods.set(key, { original, probed });
      return probed;
    },
  });
}

/** Returns a proxy, so that the replica still recognizes a generator or an async method. */
function probeMethod(method: Method, port: object, name: string, note: Note): Method {
  const returned = RETURNED[name];
  let count = 0;
  return new Proxy(method, {
    apply(_target, _this, args: unknown[]) {
      note(name, args);
      const result = method.apply(port, name === 'transport.start' ? [probeHandler(args[0] as TransportHandler, note)] : args);
      return returned === undefined ? result : probePort(result, `${returned}${++count}`, note);
    },
  });
}

function probeHandler(handler: TransportHandler, note: Note): TransportHandler {
  let count = 0;
  return {
    onNotification: (from, notification) => handler.onNotification(from, notification),
    onChannel: (from, channel: Channel) => handler.onChannel(from, probePort(channel, `accepted${++count}`, note)),
  };
}
