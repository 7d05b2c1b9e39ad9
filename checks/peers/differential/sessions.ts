/** Names the sessions of a history by their order of creation, which is the same on both sides. */

export interface Session {
  readonly id: bigint;
  readonly password: Uint8Array;
  /** True if the session has ended. */
  closed: boolean;
}

export class Sessions {
  readonly #all: Session[] = [];

  get open(): readonly Session[] {
    return this.#all.filter(({ closed }) => !closed);
  }

  /** Returns the session from a handshake's reply, and records it if it is new. */
  learn(id: bigint, password: Uint8Array): Session {
    const known = this.#all.find((session) => session.id === id);
    if (known !== undefined) return known;
    const session: Session = { id, password, closed: false };
    this.#all.push(session);
    return session;
  }

  nameOf(id: bigint): string {
    if (id === 0n) return 'none';
    const index = this.#all.findIndex((session) => session.id === id);
    return index === -1 ? 'an unknown session' : `session ${index}`;
  }

  /**
   * Describes whether a password is the one that its session first got. Sessions of different
   * servers may share a password, because it depends on only 48 bits of the id.
   */
  nameOfPassword(id: bigint, password: Uint8Array): string {
    const session = this.#all.find((one) => one.id === id);
    const own = session !== undefined && session.password.every((byte, at) => byte === password[at]);
    return `${own ? 'its own' : password.every((byte) => byte === 0) ? 'zeros' : 'unknown'}, ${password.length} bytes`;
  }
}
