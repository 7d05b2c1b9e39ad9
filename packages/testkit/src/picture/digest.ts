/** Shortens a list of events, so that a program that polls does not hide what matters. */
import type { RunEvent } from '../trace/run-record.js';

/** The last of several events that are alike. */
export interface Folded<Event> {
  readonly event: Event;
  readonly times: number;
}

/** The largest number of events in one round of a loop that is recognised. */
const ROUND_EVENTS_MAX = 12;
/** The number of rounds from which a loop is folded. */
const ROUNDS_MIN = 3;
const NOTES_PER_LANE = 2;
const NOTES_MAX = 12;

/** The notes that the simulator writes by itself. */
const ROUTINE = /^(?:over|begins|has ended|resumes|dies|is (?:paused|cut off|interrupted)|loses its connections|has lost its session)$/;

/** Replaces each loop of a lane by its last round. Events are alike if only numbers differ. */
export function foldRepetitions<Event extends RunEvent>(events: readonly Event[]): Folded<Event>[] {
  const times = new Map<Event, number>();
  for (const lane of new Set(events.map((event) => event.lane))) {
    const own = events.filter((event) => event.lane === lane);
    const shapes = own.map(shapeOf);
    for (let end = own.length; end > 0;) {
      const { length, rounds } = loopBefore(shapes, end);
      for (const event of own.slice(end - length, end)) times.set(event, rounds);
      end -= length * rounds;
    }
  }
  return events.filter((event) => times.has(event)).map((event) => ({ event, times: times.get(event) as number }));
}

/** Returns the last notes of each lane that are not alike, oldest first. */
export function lastNotes<Event extends RunEvent>(events: readonly Event[]): Event[] {
  const shapes = new Map<string | undefined, Set<string>>();
  const notes: Event[] = [];
  for (const event of events.toReversed()) {
    if (event.topic !== 'note' || ROUTINE.test(event.text)) continue;
    // A note without a lane often begins with the name of its program.
    const author = event.lane ?? event.text.split(/[ :]/, 1)[0]?.replace(/\d{2,}/g, '');
    const seen = shapes.get(author) ?? new Set();
    if (seen.size === NOTES_PER_LANE || seen.has(shapeOf(event))) continue;
    shapes.set(author, seen.add(shapeOf(event)));
    if (notes.push(event) === NOTES_MAX) break;
  }
  return notes.reverse();
}

function shapeOf({ topic, text }: RunEvent): string {
  // The numbers of a fault name its servers.
  return topic === 'fault' ? text : `${topic} ${text.replace(/0x[\da-f]+|\d+/g, '0')}`;
}

/** Returns the loop that covers the most events up to `end`, or a single event if there is none. */
function loopBefore(shapes: readonly string[], end: number): { readonly length: number; readonly rounds: number } {
  let best = { length: 1, rounds: 1 };
  for (let length = 1; length <= ROUND_EVENTS_MAX; length++) {
    let start = end - length;
    while (start > 0 && shapes[start - 1] === shapes[start - 1 + length]) start--;
    const rounds = Math.floor((end - start) / length);
    if (rounds >= ROUNDS_MIN && rounds * length > best.rounds * best.length) best = { length, rounds };
  }
  return best;
}
