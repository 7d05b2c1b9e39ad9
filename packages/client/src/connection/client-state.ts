/**
 * The state of a client, by the names of ZooKeeper's `KeeperState` and `ZooKeeper.States`.
 *
 * - `CONNECTING`: no server is connected, at the start or after a loss. The session may be alive on
 *   the servers. Requests wait.
 * - `CONNECTED`: a server is connected.
 * - `CONNECTED_READ_ONLY`: a server that has lost the ensemble answers reads, and the client looks
 *   for another one. Only clients with `canBeReadOnly` have this state.
 * - `EXPIRED`: the session is gone, with its ephemeral znodes and its watches. Final.
 * - `AUTH_FAILED`: the credentials of `addAuth` were refused, or the login has failed. Final.
 * - `CLOSED`: `close` was called. Final.
 */
export type ClientState = 'CONNECTING' | 'CONNECTED' | 'CONNECTED_READ_ONLY' | 'EXPIRED' | 'AUTH_FAILED' | 'CLOSED';

/** The states that a client never leaves. */
export type FinalState = 'EXPIRED' | 'AUTH_FAILED' | 'CLOSED';

/** Returns true for a state that a client never leaves. */
export function isFinal(state: ClientState): state is FinalState {
  return state === 'EXPIRED' || state === 'AUTH_FAILED' || state === 'CLOSED';
}

/** Returns true for a state in which a server answers. */
export function isConnected(state: ClientState): boolean {
  return state === 'CONNECTED' || state === 'CONNECTED_READ_ONLY';
}
