/** Follows one write through the marks of three servers, along the follower that was faster. */
import type { Mark, MarkName } from './marks.js';

export interface Write {
  readonly sentUs: number;
  readonly answeredUs: number;
  /** The counter of the write's zxid. */
  readonly counter: number;
}

/**
 * Returns the duration of each step in microseconds, in order. A duration is not finite if the step
 * has no marks of its own, for example because one ACK covered two writes.
 *
 * @param servers the marks of each server, the leader's first.
 * @param entry the index of the server that the client is connected to.
 */
export function stepsOf(write: Write, servers: readonly (readonly Mark[])[], entry: number): Map<string, number> {
  const marks = servers.map((all) => all.slice(indexAt(all, write.sentUs), indexAt(all, write.answeredUs)));
  const timeOf = (server: number, wanted: MarkName, fromUs: number): number =>
    marks[server]?.find(({ name, atUs, counter = write.counter }) => name === wanted && atUs >= fromUs && counter === write.counter)
      ?.atUs ?? Infinity;
  const steps = new Map<string, number>();
  let lastUs = write.sentUs;
  const step = (title: string, server: number, name: MarkName): void => {
    const atUs = timeOf(server, name, lastUs);
    steps.set(title, atUs - lastUs);
    lastUs = atUs;
  };
  const faster = timeOf(1, 'send ACK', lastUs) < timeOf(2, 'send ACK', lastUs) ? 1 : 2;
  step('hop: client to server', entry, 'read client');
  if (entry !== 0) {
    step('follower: turns until it forwards the request', entry, 'send REQUEST');
    step('hop: REQUEST', 0, 'read REQUEST');
  }
  step('leader: turns until it proposes', 0, 'send PROPOSAL');
  step('hop: PROPOSAL', faster, 'read PROPOSAL');
  step('follower: turns until it writes', faster, 'begin write');
  step('follower: write', faster, 'end write');
  step('follower: flush', faster, 'end flush');
  step('follower: turns until it acknowledges', faster, 'send ACK');
  step('hop: ACK', 0, 'read ACK');
  if (entry !== 0) {
    step('leader: wait for a quorum, commit', 0, 'send COMMIT');
    step('hop: COMMIT', entry, 'read COMMIT');
  }
  step('server: wait for its own flush, apply, reply', entry, 'send client');
  steps.set('hop: server to client', write.answeredUs - lastUs);
  steps.set('**whole write**', write.answeredUs - write.sentUs);
  const beginUs = timeOf(0, 'begin write', write.sentUs);
  return steps.set("meanwhile: the leader's write and flush", timeOf(0, 'end flush', beginUs) - beginUs);
}

/** Returns the index of the first mark at or after a time. */
function indexAt(marks: readonly Mark[], atUs: number): number {
  let [low, high] = [0, marks.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((marks[middle] as Mark).atUs < atUs) low = middle + 1;
    else high = middle;
  }
  return low;
}
