/** The questions that the probe in a server answers. */
import { connect } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';

export const PROBE_SOCKET = 'probe';

/** Totals since the start of a process. */
export interface Counters {
  readonly cpuUs: number;
  readonly trips: number;
  readonly turns: number;
}

export interface Answers {
  readonly counters: Counters;
  readonly startSampling: null;
  readonly stopSampling: readonly (readonly [functionName: string, bytes: number])[];
}

export type Question = keyof Answers;

export function ask<Q extends Question>({ home }: { readonly home: string }, question: Q): Promise<Answers[Q]> {
  return json(connect(join(home, PROBE_SOCKET)).end(question)) as Promise<Answers[Q]>;
}
