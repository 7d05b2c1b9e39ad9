/**
 * The password of a session, which is a function of the session's id (ZooKeeper:
 * `ZooKeeperServer.generatePasswd`). So after a failover any server can check it without having
 * been told.
 *
 * It is 16 bytes of `new java.util.Random(id ^ 0xB3415C00L)`. It keeps a client from taking over
 * another session by mistake. It is no protection against an attacker, because anybody can compute
 * it.
 */

/** The length of a password, in bytes. */
export const SESSION_PASSWORD_BYTES = 16;

const SUPER_SECRET = 0xb341_5c00n;

// The linear congruential generator of java.util.Random. It has 48 bits of state, and a draw gives
// the upper 32.
const MULTIPLIER = 0x5_deec_e66dn;
const INCREMENT = 0xbn;
const STATE_MASK = (1n << 48n) - 1n;

/** Returns the password of a session, as a new array. */
export function sessionPassword(sessionId: bigint): Uint8Array {
  const password = new Uint8Array(SESSION_PASSWORD_BYTES);
  let state = (sessionId ^ SUPER_SECRET ^ MULTIPLIER) & STATE_MASK;
  for (let at = 0; at < SESSION_PASSWORD_BYTES; at += 4) {
    state = (state * MULTIPLIER + INCREMENT) & STATE_MASK;
    const draw = Number(state >> 16n);
    // nextBytes of java.util.Random gives the lowest byte of a draw first.
    for (let byte = 0; byte < 4; byte++) password[at + byte] = draw >>> (8 * byte);
  }
  return password;
}

/** Returns true if `password` is the session's. The comparison takes constant time. */
export function passwordMatches(sessionId: bigint, password: Uint8Array): boolean {
  if (password.length !== SESSION_PASSWORD_BYTES) return false;
  const expected = sessionPassword(sessionId);
  let difference = 0;
  for (let at = 0; at < SESSION_PASSWORD_BYTES; at++) difference |= (expected[at] as number) ^ (password[at] as number);
  return difference === 0;
}
