/** Selects the events that concern a violation. */
import { foldRepetitions, lastNotes } from '../../src/picture/digest.js';
import type { RecordedViolation, RunEvent, RunRecord } from '../../src/trace/run-record.js';

/** The number of recent events that are shown of each program, of the faults, and of the writes. */
const RECENT_EVENTS = 6;

export interface Focus {
  /** The index of the last event before the violation. */
  readonly after: number;
  readonly events: ReadonlySet<number>;
  /** The zxid of the txn whose durability is in question, if the violation is of that kind. */
  readonly unsafeZxid: number | undefined;
}

type IndexedEvent = RunEvent & { readonly index: number };

export function focusOn(record: RunRecord, violation: RecordedViolation): Focus {
  const { property, message, after = record.events.length - 1 } = violation;
  const past = record.events.slice(0, after + 1).map((event, index) => ({ ...event, index }));
  const zxids = (message.match(/0x[0-9a-f]+/g) ?? []).map(Number).filter((zxid) => zxid > 0);
  const ofTxns = zxids.flatMap((zxid) => eventsOfTxn(record, past, zxid));
  const chosen = ofTxns.length > 0 ? ofTxns : recentEvents(record, past);
  const indexes = violation.focus ?? [...chosen.map(({ index }) => index), after];
  return {
    after,
    events: new Set(indexes.flatMap((index) => [index, record.events[index]?.sent ?? index])),
    unsafeZxid: property === 'QuorumDurability' || property === 'AppliedDurable' ? zxids[0] : undefined,
  };
}

/** Returns the life of a txn, from the client's request on, with the faults and roles meanwhile. */
function eventsOfTxn({ txns }: RunRecord, past: readonly IndexedEvent[], zxid: number): IndexedEvent[] {
  const contains = ({ zxids }: RunEvent): boolean => zxids !== undefined && zxids[0] <= zxid && zxid <= zxids[1];
  const first = txns?.find((txn) => txn.zxid === zxid)?.request ?? past.findIndex(contains);
  if (first < 0) return [];
  const covered = new Set<string>();
  return past.slice(first).filter((event) => {
    const { index, topic, text, lane, from, to, zxids } = event;
    if (!/^(ACK|COMMIT) /.test(text)) return index === first || topic === 'fault' || topic === 'role' || contains(event);
    // These two are cumulative: the first one at or above the zxid covers the txn.
    const route = `${from} ${lane} ${to}`;
    if ((zxids?.[1] ?? 0) < zxid || covered.has(route)) return false;
    covered.add(route);
    return true;
  });
}

/** Returns the last events of each lane separately, so that a busy lane cannot hide a stuck one. */
function recentEvents({ lanes, txns = [] }: RunRecord, past: readonly IndexedEvent[]): IndexedEvent[] {
  const recent = (test: (event: RunEvent) => boolean): IndexedEvent[] =>
    foldRepetitions(past.filter(test))
      .slice(-RECENT_EVENTS)
      .map(({ event }) => event);
  const writes = new Set(txns.filter(({ changes }) => changes.length > 0).map(({ zxid }) => zxid));
  const programs = lanes.filter(({ kind }) => kind === 'program');
  return [
    ...(programs.length > 0 ? programs : lanes).flatMap(({ name }) => recent(({ lane, topic }) => lane === name && topic !== 'heartbeat')),
    ...lastNotes(past),
    ...recent(({ topic }) => topic === 'fault'),
    ...recent(({ topic, lane }) => topic === 'note' && lane === undefined),
    ...recent(({ state }) => state?.role === 'leader'),
    ...recent(({ topic, zxids }) => topic === 'commit' && writes.has(zxids?.[0] ?? 0)),
  ];
}
