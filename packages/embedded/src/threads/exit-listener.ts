/**
 * Stands in for `close` if the process exits without it (docs/service/where-it-runs.md).
 *
 * The service's event loop does not run during the `exit` event, but the server's thread does. So
 * the listener gives that thread its orders, and blocks until they are carried out.
 *
 * The sessions end after the hand-over, and only if no other listener follows. So as little as
 * possible of this process outlives its locks.
 */
import type { ClientLogger, SessionIdentity } from '@quorate/client';
import { awaitStage, Stage, uptimeMs } from './exit-stage.js';
import type { ToThread } from './messages.js';

/** The default of `exitTimeoutMs`. Docker kills a container 10 s after SIGTERM. */
export const EXIT_TIMEOUT_MS = 8_000;

/**
 * The part of that time for which the holds wait for the hand-over, and again for a server. A
 * member may be waiting for another instance to take its vote, or have no leader.
 */
export const STEP_SHARE = 1 / 4;

/** The property that identifies our listener, even that of another copy of this package. */
const DEPARTURES = Symbol.for('quorate.departures');

/** The steps of one place. Other releases call them too, so steps may only be added. */
interface Departure {
  retire(): void;
  awaitRetired(): void;
  /** @param freesHolds false if code may still run that relies on them. */
  leave(freesHolds: boolean): void;
  awaitLeft(): void;
}

interface SharedListener {
  (): void;
  readonly [DEPARTURES]: { add(departure: Departure): () => void };
}

interface ExitingPlace {
  /** The longest time for which the exit is delayed. */
  readonly timeoutMs: number;
  /** Aborts the signals of all that the sessions hold. */
  readonly abortUser: (() => void) | undefined;
  readonly stage: Int32Array;
  readonly log: ClientLogger;
  sessions(): readonly SessionIdentity[];
  readonly thread: { tell(message: ToThread): void };
}

/** Makes an exit wait for a place. Returns a function that undoes this. */
export function leaveOnExit(place: ExitingPlace): () => void {
  const shared = process.listeners('exit').find((each) => DEPARTURES in each) as SharedListener | undefined;
  return (shared ?? listen())[DEPARTURES].add(departureOf(place));
}

function departureOf({ timeoutMs, stage, log, abortUser, sessions, thread }: ExitingPlace): Departure {
  const stepMs = Math.ceil(timeoutMs * STEP_SHARE);
  let beganMs = 0;
  return {
    retire() {
      beganMs = uptimeMs();
      thread.tell({ type: 'exiting' });
    },
    awaitRetired: () => void awaitStage(stage, Stage.RETIRED, beganMs + stepMs),
    leave(freesHolds) {
      if (freesHolds) abortUser?.();
      thread.tell({ type: 'exit', sessions: freesHolds ? sessions() : [], withinMs: stepMs });
    },
    awaitLeft() {
      if (awaitStage(stage, Stage.ABSENT, beganMs + timeoutMs)) return;
      log.warn({ timeoutMs }, `the process exits after ${timeoutMs} ms (exitTimeoutMs), although its server has not finished stopping`);
    },
  };
}

/** Adds the one listener of this process. Its places leave together, so their waits overlap. */
function listen(): SharedListener {
  const departures = new Set<Departure>();
  const onExit = (): void => {
    const isLast = process.listeners('exit').at(-1) === listener;
    for (const each of departures) each.retire();
    for (const each of departures) each.awaitRetired();
    for (const each of departures) each.leave(isLast);
    for (const each of departures) each.awaitLeft();
  };
  const add = (departure: Departure): (() => void) => {
    departures.add(departure);
    return () => {
      if (departures.delete(departure) && departures.size === 0) process.off('exit', listener).off('newListener', onNewListener);
    };
  };
  const listener: SharedListener = Object.assign(onExit, { [DEPARTURES]: { add } });
  const moveToEnd = (): void => {
    if (process.listeners('exit').includes(listener)) process.off('exit', listener).on('exit', listener);
  };
  // Node emits this event before it adds the listener.
  const onNewListener = (event: string | symbol, added: object): void => {
    if (event === 'exit' && !(DEPARTURES in added)) queueMicrotask(moveToEnd);
  };
  process.on('exit', listener).on('newListener', onNewListener);
  return listener;
}
