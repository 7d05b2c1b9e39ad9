/**
 * A real `ClientMachine` that tries to resume another client's session. With a wrong password it
 * must be refused, without any effect on the session. With the right password it holds the session,
 * like a second process of the owner, until the owner takes it back.
 */
import { ClientMachine, type SessionIdentity } from '@quorate/client/internal';
import type { Random } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import { between, chance, millis } from '../../world/random-streams.js';
import { SimProcess } from '../../world/sim-process.js';
import type { ClientEnd, ClientWire } from './client-wire.js';

export class ForeignClient {
  readonly #wire: ClientWire;
  readonly #id: number;
  readonly #random: Random;
  #machine: ClientMachine | undefined;
  #process: SimProcess | undefined;
  readonly #ends = new Set<ClientEnd>();

  /** @param id its number among the clients. */
  constructor(wire: ClientWire, id: number) {
    this.#wire = wire;
    this.#id = id;
    this.#random = wire.world.streams.stream('stranger');
  }

  /** Tries to resume the session at one of the servers. Does nothing during an earlier visit. */
  visit(session: SessionIdentity, knowsPassword: boolean, sids: readonly Sid[]): void {
    if (this.#machine !== undefined) return;
    const { knobs, clock } = this.#wire.world;
    const random = this.#random;
    const process = new SimProcess(clock);
    this.#process = process;
    this.#machine = new ClientMachine({
      connector: this.#wire.connector({ client: this.#id, isForeign: true, process, sids, ends: this.#ends }),
      clock: process,
      random,
      sessionTimeoutMs: knobs.sessionTimeoutTicks * knobs.tickTimeMs,
      canBeReadOnly: knobs.readOnlyMode,
      session: { id: session.id, password: knowsPassword ? session.password : withBitFlipped(random, session.password) },
      onState: (state) => {
        if (state === 'CONNECTED') clock.setTimer(millis(random, 0, 500), () => this.leave());
        else if (state !== 'CONNECTING') process.defer(() => this.leave());
      },
    });
    this.#machine.start();
  }

  /** Disconnects without closing the session. */
  leave(): void {
    if (chance(this.#random, 300)) for (const end of this.#ends) end.vanish({ unsent: 0, delayMs: millis(this.#random, 0, 2000) });
    this.#machine?.abandon();
    this.#process?.end();
    this.#machine = undefined;
    this.#process = undefined;
    this.#ends.clear();
  }
}

/** Returns a copy of the password with one bit flipped. */
function withBitFlipped(random: Random, password: Uint8Array): Uint8Array {
  const bytes = password.slice();
  const at = between(random, 0, bytes.length - 1);
  bytes[at] = (bytes[at] as number) ^ (1 << between(random, 0, 7));
  return bytes;
}
