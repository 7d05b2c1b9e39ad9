/**
 * The user's mediums, as one test of the parts above them sees them.
 *
 * Those tests expect a network without losses. So `listen` resolves only when a packet has come
 * through. A packet for nobody fails at once, which spares the tests the waits for a silence.
 */
import { pause } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import { addressNameOf, decodePacket, describeThrown, type EnsembleMedium, isPromise, withoutWarnings } from '@quorate/zab/internal';
import { nextTurn } from '../../scenario/next-turn.js';
import { drawTag, ENDS, type End, isClientAddress, numberInAddress, type TestedMedium, tagged } from './medium-probe.js';
import { NO_BODY, numberOf, packetOf } from './test-packets.js';

/** The pause between the packets that confirm a listening. */
const CONFIRM_MS = 5;

export class WatchedNetwork {
  /** The first error of the adapter, as the end of a sentence. */
  thrown: { readonly text: string; readonly cause: unknown } | undefined;
  /** One medium for all. Each server uses the end with its number. */
  readonly medium: EnsembleMedium;
  readonly #tested: TestedMedium;
  readonly #tag = drawTag();
  readonly #listening = new Set<string>();
  /** The listenings that have begun, and whose end has not finished. */
  #open = 0;
  #greetings = 0;
  /** The addresses of the clients that wait for an answer, by the numbers of their greetings. */
  readonly #greeters = new Map<number, string>();
  #isClosed = false;

  constructor(tested: TestedMedium) {
    this.#tested = tested;
    const { name, packetBytesMax, timeoutMs } = tested.ends[1];
    const medium: EnsembleMedium = {
      name,
      packetBytesMax,
      timeoutMs,
      send: (address, packet) => this.#send(endOf(decodePacket(packet).from), address, packet),
      listen: (address, onPacket) => this.#listen(endOf(numberInAddress(address)), address, onPacket),
    };
    this.medium = withoutWarnings(medium);
  }

  isListeningAt(address: string): boolean {
    return this.#listening.has(address);
  }

  /** Waits until all listening has ended, so that the user may close the network. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await nextTurn();
    for (let ms = 0; this.#open > 0 && ms < this.#tested.timeoutMs; ms++) await pause(realClock, 1);
  }

  #send(end: End, address: string, packet: Uint8Array): unknown {
    if (!this.#listening.has(address)) throw new Error(`nobody listens at ${address}`);
    return this.#noting('send', () => this.#tested.ends[end].send(tagged(address, this.#tag), packet));
  }

  async #listen(end: End, address: string, onPacket: (packet: Uint8Array) => void): Promise<() => Promise<void>> {
    const [medium, real, first] = [this.#tested.ends[end], tagged(address, this.#tag), this.#greetings];
    let isConfirmed = false;
    const receive = (packet: Uint8Array): void => {
      const greeting = numberOf(packet);
      if (greeting === undefined) return onPacket(packet);
      isConfirmed ||= greeting >= first;
      const client = this.#greeters.get(greeting);
      if (client !== undefined) realClock.defer(() => this.#greet(end, client));
    };
    this.#open++;
    const unlisten = await (async () => this.#noting('listen', () => medium.listen(real, receive)))().catch((error: unknown) => {
      this.#open--;
      throw error;
    });
    for (let tries = 0; !isConfirmed && !this.#isClosed; tries++) {
      if (!isClientAddress(address)) this.#greet(end === 1 ? 2 : 1, address);
      else if (!this.#greetServer(end, address)) break;
      await (tries === 0 ? nextTurn() : pause(realClock, tries * CONFIRM_MS));
    }
    this.#listening.add(address);
    return async () => {
      this.#listening.delete(address);
      await (async () => unlisten())().finally(() => this.#open--);
    };
  }

  /** Lets a client speak first, as a real one does. Returns false if no server could answer. */
  #greetServer(from: End, client: string): boolean {
    const server = ENDS.map((end) => `${addressNameOf(this.medium, 'clients')}.${end}`).find((address) => this.#listening.has(address));
    if (server === undefined) return false;
    this.#greeters.set(this.#greetings, client);
    this.#greet(from, server);
    return true;
  }

  #greet(from: End, address: string): void {
    const send = async (): Promise<unknown> =>
      this.#tested.ends[from].send(tagged(address, this.#tag), packetOf(this.#greetings++, NO_BODY));
    send().catch(() => {});
  }

  #noting<T>(method: string, call: () => T): T {
    const note = (cause: unknown): never => {
      this.thrown ??= { text: `${method} threw "${describeThrown(cause)}"`, cause };
      throw cause;
    };
    try {
      const result = call();
      return isPromise(result) ? (Promise.resolve(result).catch(note) as T) : result;
    } catch (cause) {
      return note(cause);
    }
  }
}

/** Returns the end of a server. Clients share the last one. */
function endOf(number: number): End {
  return ENDS.find((end) => end === number) ?? 3;
}
