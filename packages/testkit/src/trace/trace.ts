import type { ClientMessage, ServerMessage } from '@quorate/protocol';
import type { ChannelId, Effect, Input, Sid } from '@quorate/zab';
import { describeClientMessage, describeServerMessage } from './describe-client-event.js';
import { describeEffect, describeInput } from './describe-zab-event.js';
import { foldClientMessage, foldServerMessage } from './fold-client-event.js';
import { foldEffect, foldInput } from './fold-zab-event.js';
import type { RunRecorder } from './run-recorder.js';
import { TraceHash } from './trace-hash.js';

/** The default number of recent events that are kept for a report. */
const EVENTS_KEPT = 4096;

type EventKind = 'input' | 'effect' | 'sent' | 'received' | 'note';

/** A client's event is stored under the number `CLIENTS_FROM * client + sid`. */
const CLIENTS_FROM = 256;

/** Hashes all events of a run and keeps the most recent ones. It formats them only on request. */
export class Trace {
  /** The recorder that also receives every event; undefined unless the run is recorded. */
  recorder: RunRecorder | undefined;
  readonly #now: () => number;
  readonly #hash = new TraceHash();
  readonly #eventsKept: number;
  readonly #kinds: EventKind[];
  readonly #times: Float64Array;
  readonly #sids: Uint16Array;
  readonly #events: unknown[];
  /** The openings of learner channels. `index` is the number of the event. */
  readonly #openings: { readonly index: number; readonly sid: Sid; readonly channel: ChannelId; readonly from: Sid }[] = [];
  #count = 0;
  #inputs = 0;

  constructor(now: () => number, eventsKept = EVENTS_KEPT) {
    this.#now = now;
    this.#eventsKept = eventsKept;
    this.#kinds = new Array<EventKind>(eventsKept).fill('note');
    this.#times = new Float64Array(eventsKept);
    this.#sids = new Uint16Array(eventsKept);
    this.#events = new Array<unknown>(eventsKept).fill(undefined);
  }

  /** The hash of all events so far. */
  get hash(): string {
    return this.#hash.toString();
  }

  /** The number of inputs that the state machines have received. */
  get inputs(): number {
    return this.#inputs;
  }

  onInput(sid: Sid, input: Input): void {
    this.#inputs++;
    if (input.type === 'learnerOpened') this.#openings.push({ index: this.#count, sid, channel: input.channel, from: input.from });
    this.#storeEvent('input', sid, input);
    foldInput(this.#hash, input);
    this.recorder?.onInput(sid, input);
  }

  onEffect(sid: Sid, effect: Effect): void {
    this.#storeEvent('effect', sid, effect);
    foldEffect(this.#hash, effect);
    this.recorder?.onEffect(sid, effect);
  }

  /** Adds a message that a client sends to a server. */
  onSent(client: number, server: Sid, message: ClientMessage): void {
    this.#storeEvent('sent', CLIENTS_FROM * client + server, message);
    foldClientMessage(this.#hash, message);
    this.recorder?.onSent(`C${client}`, server, message);
  }

  /** Adds a message that a client receives from a server. */
  onReceived(client: number, server: Sid, message: ServerMessage): void {
    this.#storeEvent('received', CLIENTS_FROM * client + server, message);
    foldServerMessage(this.#hash, message);
    this.recorder?.onReceived(`C${client}`, server, message);
  }

  /** Adds a note about a server, or about the run if `sid` is 0. Hashes `folded`, not the text. */
  note(sid: Sid, folded: number, text: () => string): void {
    this.#storeEvent('note', sid, text);
    this.#hash.fold(folded);
    this.recorder?.note(text(), sid === 0 ? undefined : sid);
  }

  /** Adds a note about the run and hashes its text. */
  noteText(text: string): void {
    this.#storeEvent('note', 0, () => text);
    this.#hash.foldText(text);
    this.recorder?.note(text);
  }

  /** Returns the last events, oldest first. `all` includes votes, heartbeats and timers. */
  last(count: number, options: { readonly all?: boolean } = {}): string[] {
    const lines: string[] = [];
    const oldest = Math.max(0, this.#count - this.#eventsKept);
    for (let i = this.#count - 1; i >= oldest && lines.length < count; i--) {
      const slot = i % this.#eventsKept;
      const words = this.#describeEvent(i, options.all === true);
      if (words === undefined) continue;
      const seconds = ((this.#times[slot] as number) / 1000).toFixed(6).padStart(11);
      lines.push(`${seconds}  ${participantName(this.#sids[slot] as number)} ${words}`);
    }
    return lines.reverse();
  }

  #describeEvent(index: number, all: boolean): string | undefined {
    const slot = index % this.#eventsKept;
    // A restarted server reuses channel numbers, so the latest earlier opening counts.
    const nameOf = (channel: ChannelId): string => {
      const opening = this.#openings.findLast((each) => each.index <= index && each.sid === this.#sids[slot] && each.channel === channel);
      return `S${opening?.from ?? '?'}`;
    };
    const event = this.#events[slot];
    switch (this.#kinds[slot]) {
      case 'input':
        return describeInput(event as Input, all, nameOf);
      case 'effect':
        return describeEffect(this.#sids[slot] as Sid, event as Effect, all, nameOf);
      case 'sent':
        return `-> S${(this.#sids[slot] as number) % CLIENTS_FROM} ${describeClientMessage(event as ClientMessage)}`;
      case 'received':
        return `<- S${(this.#sids[slot] as number) % CLIENTS_FROM} ${describeServerMessage(event as ServerMessage)}`;
      default:
        return (event as () => string)();
    }
  }

  #storeEvent(kind: EventKind, sid: Sid, event: unknown): void {
    const slot = this.#count++ % this.#eventsKept;
    this.#kinds[slot] = kind;
    this.#times[slot] = this.#now();
    this.#sids[slot] = sid;
    this.#events[slot] = event;
    this.#hash.fold(this.#now() * 64);
    this.#hash.fold(sid);
  }
}

function participantName(number: number): string {
  if (number >= CLIENTS_FROM) return `C${Math.floor(number / CLIENTS_FROM)}`;
  return number === 0 ? '  ' : `S${number}`;
}
