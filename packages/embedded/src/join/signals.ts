/**
 * Reacts to SIGTERM and SIGINT without changing who ends the process, or whether it ends.
 *
 * A signal always retires the members. Beyond that, they only stand in for the signal's default
 * action: if a signal would have ended the process, they close first. That is so if nobody else
 * listens, or if a listener removes itself and raises the signal again, as `signal-exit` does.
 */
import { constants } from 'node:os';
import { hasHungDisk, killProcess } from '@quorate/system/internal';

interface Stoppable {
  retire(): Promise<void>;
  close(): Promise<void>;
  /** Called before an exit that nothing may delay. */
  readonly abandon?: (() => void) | undefined;
}

const SIGNALS = ['SIGTERM', 'SIGINT'] as const;
type Signal = (typeof SIGNALS)[number];

/** A second Ctrl-C ends the wait, unless it comes this soon: npm passes the first one on again. */
const ECHO_MS = 500;

/** The property that identifies our listeners, even those of another copy of this package. */
const MEMBER = Symbol.for('quorate.member');

/** Listens for signals on behalf of a member. Returns a function that stops listening. */
export function onSignals(member: Stoppable): () => void {
  const stops = SIGNALS.map((signal) => listenFor(signal, member));
  return () => {
    for (const stop of stops) stop();
  };
}

function listenFor(signal: Signal, member: Stoppable): () => void {
  let isListening = true;
  let closingSinceMs: number | undefined;
  const listener = Object.assign(
    (): void => {
      const members = process.listeners(signal).map((each) => Reflect.get(each, MEMBER) as Stoppable | undefined);
      if (members.includes(undefined)) {
        void member.retire();
        stepAside();
      } else if (closingSinceMs !== undefined) {
        if (signal !== 'SIGINT' || performance.now() - closingSinceMs <= ECHO_MS) return;
        for (const each of members) each?.abandon?.();
        exit(signal);
      } else {
        closingSinceMs = performance.now();
        void Promise.all(members.map((each) => each?.close())).then(() => exit(signal));
      }
    },
    { [MEMBER]: member },
  );

  /** Hides from the other listeners while they run, because some act only if they are alone. */
  function stepAside(): void {
    const comeBack = (): void => {
      process.off('removeListener', catchSignal);
      if (isListening && !process.listeners(signal).includes(listener)) process.prependListener(signal, listener);
    };
    // Without any listener, a signal that is raised again would end the process at once.
    const catchSignal = (): void => {
      if (process.listeners(signal).every((each) => MEMBER in each)) comeBack();
    };
    process.off(signal, listener).on('removeListener', catchSignal);
    process.nextTick(comeBack);
  }

  // This listener must run first, because one that was added by `once` disappears when it runs.
  process.prependListener(signal, listener);
  return () => {
    isListening = false;
    process.off(signal, listener);
  };
}

/** Exits as a shell reports a signal. PID 1 of a container would ignore a raised one. */
function exit(signal: Signal): void {
  // The service's own listeners run first.
  if (hasHungDisk()) process.on('exit', () => killProcess('disk'));
  process.exit(128 + constants.signals[signal]);
}
