/**
 * The machine of a limiter (docs/decisions/services.md#queues). A permit counts for a rate from
 * its grant until `perMs` after its start was reported.
 *
 * Frozen: stored logs of version 2 are replayed, so nothing in this folder may change what it does.
 */
import { defineMachine } from '@quorate/machine';
import type { InstanceId } from '@quorate/recipes/internal';
import { existing } from '../../members/chain.js';
import type { LeaveArguments } from '../../members/member-table.js';
import { setRoom } from '../../memory/room.js';
import { advance } from '../rate-window.js';
import { limiterMachine as previous } from '../v1/limiter-machine.js';
import { forget, keepFor } from './histories.js';
import { migrate } from './migration.js';
import { fullRoom, limitsOf, type Refusal, retryAfterMs } from './refusals.js';
import { addRequest, removeRequest, STEP_REQUESTS, serve, startRequest } from './requests.js';
import { type Demand, initialState, type LimiterContext, type LimiterState, type Scope, scopeOf, type Ticket, usageOf } from './state.js';

export const limiterMachine = defineMachine({
  name: 'limiter',
  version: 2,
  previous,
  migrate,
  initial: initialState,
  commands: {
    join(state, { member, host, pid }: InstanceId & { member: string }) {
      state.joins++;
      if (!state.members.has(member)) state.members.set(member, { host, pid, requests: new Map(), granted: new Set() });
    },

    ask(state, args: Ticket & Demand & { ifAvailable: boolean }, context: LimiterContext): Refusal | undefined {
      const { member, ticket, key, bounds, total, ifAvailable } = args;
      const nowMs = advance(state.clock, context.now);
      const user = state.members.get(member);
      if (user === undefined || user.requests.has(ticket)) return undefined;
      for (const [scope, rate] of limitsOf(args)) keepFor(state, scope, rate);
      const refusal = (ifAvailable ? retryAfterMs(state, args, nowMs) : undefined) ?? fullRoom(state, args);
      if (refusal !== undefined) return refusal;
      const sequence = ++state.lastSequence;
      user.requests.set(ticket, sequence);
      addRequest(state, sequence, { member, ticket, key, bounds, total, stage: 'waiting', previous: null, next: null });
      serve(state, scopeOf(args), context);
      return undefined;
    },

    start(state, { member, ticket }: Ticket, context: LimiterContext) {
      const sequence = state.members.get(member)?.requests.get(ticket);
      if (sequence === undefined) return;
      const request = existing(state.requests, sequence);
      startRequest(state, request, context);
      serve(state, scopeOf(request), context);
    },

    /** Ends a request, whether it waits or runs. A permit that `isUnused` counts for no rate. */
    release(state, { member, ticket, isUnused }: Ticket & { isUnused?: true }, context: LimiterContext) {
      const sequence = state.members.get(member)?.requests.get(ticket);
      if (sequence === undefined) return;
      if (isUnused) removeRequest(state, sequence, context);
      else clear(state, [sequence], context);
    },

    leave(state, { member }: LeaveArguments, context: LimiterContext) {
      const sequences = [...(state.members.get(member)?.requests.values() ?? [])];
      state.members.delete(member);
      clear(state, sequences.splice(0, STEP_REQUESTS), context);
      while (sequences.length > 0) context.after(0, 'clear', sequences.splice(-STEP_REQUESTS));
    },

    /** Grants what the passing of time has made possible. */
    wake(state, scope: Scope, context: LimiterContext) {
      const usage = usageOf(state, scope);
      if (usage !== undefined) usage.wakeAtMs = null;
      serve(state, scope, context);
    },

    clear,
    forget,
    setRoom,
  },
});

export type LimiterCommands = typeof limiterMachine.commands;

/** Ends requests. Those that are granted may have started without a word. */
function clear(state: LimiterState, sequences: number[], context: LimiterContext): void {
  for (const sequence of sequences) {
    const request = state.requests.get(sequence);
    if (request === undefined) continue;
    startRequest(state, request, context);
    removeRequest(state, sequence, context);
  }
}
