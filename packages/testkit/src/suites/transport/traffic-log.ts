import type { Sid } from '@quorate/zab';
import { show } from '../../check/difference.js';
import type { TrafficEvent } from '../../monitors/transport-monitor.js';
import type { RunEvent, RunRecord } from '../../trace/run-record.js';

/** The number of events up to the violation that the picture shows at first. */
const FOCUS_EVENTS = 8;
/** The number of events beyond which the older half is dropped. */
const EVENTS_MAX = 20_000;

/** The events of one run. They are turned into text only if the run fails. */
export class TrafficLog {
  readonly #now: () => number;
  readonly #events: { readonly atMs: number; readonly event: TrafficEvent }[] = [];

  constructor(now: () => number) {
    this.#now = now;
  }

  add(event: TrafficEvent): void {
    if (this.#events.push({ atMs: this.#now(), event }) > EVENTS_MAX) this.#events.splice(0, EVENTS_MAX / 2);
  }

  /** Returns the record of a run whose last event has broken a rule. */
  toRecord(title: string, property: string, message: string): RunRecord {
    const lane = (sid: Sid | undefined): string | undefined => (sid === undefined ? undefined : `S${sid}`);
    const startMs = this.#events[0]?.atMs ?? 0;
    const sentAt = new Map<unknown, number>();
    const events = this.#events.map(({ atMs, event: { sid, what, channel, to, from, original } }, index): RunEvent => {
      if (to !== undefined) sentAt.set(what, index);
      const isNote = typeof what === 'string';
      return {
        atMs: atMs - startMs,
        lane: lane(sid),
        topic: isNote ? 'note' : channel === undefined ? 'vote' : 'message',
        text: `${channel === undefined ? '' : `channel ${channel}: `}${isNote ? what : show(what)}`,
        to: lane(to),
        from: lane(from),
        sent: sentAt.get(original),
      };
    });
    const last = [...events.keys()].slice(-FOCUS_EVENTS);
    const focus = [...new Set([...last, ...last.flatMap((index) => events[index]?.sent ?? [])])].sort((a, b) => a - b);
    const lanes = [1, 2, 3].map((sid) => ({ name: `S${sid}`, kind: 'server' as const }));
    return { title, lanes, events, violation: { property, message, focus } };
  }
}
