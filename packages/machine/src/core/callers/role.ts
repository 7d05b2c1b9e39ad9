/**
 * The roles of a process that calls a machine, and the events between them.
 *
 * A process holds the ephemeral `stand-in` only while it opens or closes its replica. So one that
 * hangs later blocks nobody, and two do not step down for each other. A caller of `openCaller`
 * never steps down, because a replica keeps monitors alive and takes results of any size.
 */

export type Role =
  /** It holds no state. The replica of another process answers its calls. */
  | 'CALLER'
  /** It goes on calling, and opens a replica because the others are missing or slow. */
  | 'LOADING'
  /** Its own replica answers its calls. That replica holds no call, so it may stop at any time. */
  | 'STAND_IN'
  /** It goes on calling, and opens a replica for good. */
  | 'PROMOTING'
  /** It waits for the outcomes of the commands that it has sent. New commands wait. */
  | 'DRAINING'
  /** Its replica has taken over the calls. */
  | 'REPLICA'
  | 'STOPPED';

export type RoleEvent = 'standIn' | 'promote' | 'loaded' | 'stepDown' | 'drained' | 'stop';

/** The next role after each event. An event that is not listed changes nothing. */
export const NEXT_ROLE: Readonly<Record<Role, Readonly<Partial<Record<RoleEvent, Role>>>>> = {
  CALLER: { standIn: 'LOADING', promote: 'PROMOTING', stop: 'STOPPED' },
  LOADING: { loaded: 'STAND_IN', stepDown: 'CALLER', promote: 'PROMOTING', stop: 'STOPPED' },
  STAND_IN: { stepDown: 'CALLER', promote: 'DRAINING', stop: 'STOPPED' },
  PROMOTING: { loaded: 'DRAINING', stop: 'STOPPED' },
  DRAINING: { drained: 'REPLICA', stop: 'STOPPED' },
  REPLICA: {},
  STOPPED: {},
};

export function isLoading(role: Role): boolean {
  return role === 'LOADING' || role === 'PROMOTING';
}

export function isFinalRole(role: Role): boolean {
  return role === 'REPLICA' || role === 'STOPPED';
}
