// The replicated state: the values and the members. Only delivered commands change it.
/** @import { Config } from 'quorate/zab' */

/**
 * @typedef {Record<number, { host: string, port: number }>} Members The HTTP address of each sid.
 * @typedef {{ type: 'put', key: string, value: string }} Put
 * @typedef {{ type: 'members', members: Members }} SetMembers
 * @typedef {(Put | SetMembers | { type: 'nothing', timeMs?: number }) & { id?: string }} Command
 */

const PIECE_LENGTH = 64 * 1024;

/** @param {Command} command */
export function encode(command) {
  return Buffer.from(JSON.stringify(command));
}

/**
 * @param {Uint8Array} payload
 * @returns {Command}
 */
export function decode(payload) {
  return JSON.parse(new TextDecoder().decode(payload));
}

/**
 * Returns the members as Zab needs them. Zab uses the two ports after the one for HTTP.
 *
 * @param {Members} members
 */
export function configOf(members, version = 0) {
  const addresses = new Map(
    Object.entries(members).map(([sid, { host, port }]) => [Number(sid), { host, quorumPort: port + 1, electionPort: port + 2 }]),
  );
  return { version, voters: [...addresses.keys()], addresses };
}

export class State {
  /** @type {Map<string, string>} */
  values = new Map();
  /** @type {{ members: Members, zxid: number } | undefined} The last change of the members. */
  membership;

  /**
   * Applies a command. It reads no clock and cannot fail, so all servers get the same state.
   *
   * @param {Command} command
   * @param {number} zxid
   */
  apply(command, zxid) {
    if (command.type === 'put') this.values.set(command.key, command.value);
    if (command.type === 'members') this.membership = { members: command.members, zxid };
  }

  /** Copies the entries now, and encodes them later, while more commands are applied. */
  snapshot() {
    return piecesOf([{ membership: this.membership }, ...this.values]);
  }

  /**
   * Builds a new state, so that nothing of the old one remains.
   *
   * @param {readonly Uint8Array[]} pieces
   */
  static restore(pieces) {
    const [head, ...entries] = recordsOf(pieces);
    const state = new State();
    state.membership = head.membership;
    state.values = new Map(entries);
    return state;
  }

  /**
   * Reads only the first line, which has the members.
   *
   * @param {readonly Uint8Array[]} pieces
   * @returns {Config | undefined}
   */
  static configIn(pieces) {
    const [{ membership }] = recordsOf(pieces);
    return membership && configOf(membership.members, membership.zxid);
  }
}

/**
 * Writes one line of JSON for each record.
 *
 * @param {readonly unknown[]} records
 */
function* piecesOf(records) {
  let text = '';
  for (const record of records) {
    text += `${JSON.stringify(record)}\n`;
    if (text.length < PIECE_LENGTH) continue;
    yield Buffer.from(text);
    text = '';
  }
  yield Buffer.from(text);
}

/**
 * Reads those lines. The pieces come back split at any byte, even within a character.
 *
 * @param {readonly Uint8Array[]} pieces
 */
function* recordsOf(pieces) {
  const decoder = new TextDecoder();
  let rest = '';
  for (const piece of pieces) {
    const lines = (rest + decoder.decode(piece, { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) yield JSON.parse(line);
  }
}
