/** Reacts to SIGTERM without taking the shutdown away from a service that has its own listener. */
import { constants } from 'node:os';

interface Stoppable {
  retire(): Promise<void>;
  close(): Promise<void>;
}

/** The property that identifies our listeners, even those of another copy of this package. */
const MEMBER = Symbol.for('quorate.member');

/** The status that a shell reports for a process that SIGTERM has ended. */
const EXIT_STATUS = 128 + constants.signals.SIGTERM;

/** Listens for SIGTERM on behalf of a member. Returns a function that stops listening. */
export function onSigterm(member: Stoppable): () => void {
  const stop = (): void => void process.off('SIGTERM', listener);
  const listener = (): void => {
    const members = process.listeners('SIGTERM').map((each) => Reflect.get(each, MEMBER) as Stoppable | undefined);
    if (members.includes(undefined)) {
      // Some services end by raising the signal again, which works only without listeners.
      stop();
      void member.retire();
    } else {
      // This exits instead of raising the signal again, which PID 1 of a container would ignore.
      void Promise.all(members.map((each) => each?.close())).then(() => process.exit(EXIT_STATUS));
    }
  };
  // This listener must run first, because one that was added by `once` disappears when it runs.
  process.prependListener('SIGTERM', Object.assign(listener, { [MEMBER]: member }));
  return stop;
}
