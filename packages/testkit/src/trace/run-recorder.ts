/**
 * Writes the record of a simulated run. A run has a recorder only if its record is wanted:
 *
 *     trace.recorder = new RunRecorder({ clock, ensemble, network, verdict });
 *     connector = trace.recorder.tap('alice', connector);
 *     // ... run ...
 *     picture(trace.recorder.record({ title, test }));
 *
 * The recorder draws no random number and sets no timer, so it does not change the run.
 *
 * It finds faults by inspecting processes, links and disks. If each fault reported itself, a
 * forgotten report would draw a broken server as healthy.
 */

import type { Connector } from '@quorate/client';
import type { Clock } from '@quorate/ports';
import { type ClientMessage, formatZxid, OpCode, type ServerMessage, Xid, type Zxid } from '@quorate/protocol/internal';
import { type Effect, type Input, lastZxidOf, type Run, type Sid, type Status, type StoredImage } from '@quorate/zab/internal';
import type { Verdict } from '../check/verdict.js';
import { type DiskOrder, lastZxidIn } from '../world/disk-content.js';
import { describeClientMessage, describeServerMessage } from './describe-client-event.js';
import { describeRun } from './describe-message.js';
import { FaultSpans, type InspectedWorld } from './fault-spans.js';
import { PeerMessages } from './peer-messages.js';
import type { Lane, RunEvent, RunRecord, ServerState } from './run-record.js';
import { TxnHistory } from './txn-history.js';

export interface RecordedWorld extends InspectedWorld {
  readonly clock: Clock;
  readonly verdict: Verdict;
}

/** The number of heartbeats that are recorded. A long run consists of little else. */
const HEARTBEATS_MAX = 20_000;

export class RunRecorder {
  readonly #world: RecordedWorld;
  readonly #events: RunEvent[] = [];
  readonly #programs = new Set<string>();
  /** The newest session of each program. */
  readonly #sessions = new Map<string, bigint>();
  readonly #faults: FaultSpans;
  readonly #history = new TxnHistory();
  readonly #messages = new PeerMessages((event) => this.add(event));
  #heartbeats = 0;
  /** The index of the last event that was recorded before any violation. */
  #lastClean = -1;
  /** The time of the last event, recorded or not. */
  #lastMs = 0;
  /** True if a fault was announced at `#lastMs`. */
  #wasFaultAnnounced = false;

  constructor(world: RecordedWorld) {
    this.#world = world;
    this.#faults = new FaultSpans(world);
  }

  /** Returns the record so far. Its arrays keep growing if the run continues. */
  record(about: Pick<RunRecord, 'title' | 'test'>): RunRecord {
    const { ensemble, verdict } = this.#world;
    this.#faults.inspect(this.#lastMs);
    const programs = [...this.#programs].sort().map((name): Lane => ({ name, kind: 'program' }));
    const servers = ensemble.sids.map(
      (sid): Lane => ({ name: `S${sid}`, kind: ensemble.config.voters.includes(sid) ? 'server' : 'observer' }),
    );
    return {
      ...about,
      lanes: [...programs, ...servers],
      events: this.#events,
      faults: this.#faults.spans,
      txns: this.#history.txns,
      violation: verdict.violation && { ...verdict.violation, after: this.#lastClean },
    };
  }

  /** Appends an event at the current time. Returns its index, or undefined if it was dropped. */
  add(event: Omit<RunEvent, 'atMs'>): number | undefined {
    const atMs = this.#world.clock.now();
    // A fault is announced before it is injected, so its effect is seen only at the next event.
    if (atMs > this.#lastMs) this.#faults.inspect(this.#wasFaultAnnounced ? this.#lastMs : atMs);
    this.#wasFaultAnnounced = event.topic === 'fault' || (this.#wasFaultAnnounced && atMs === this.#lastMs);
    this.#lastMs = atMs;
    if (event.topic === 'heartbeat' && ++this.#heartbeats > HEARTBEATS_MAX) return undefined;
    if (this.#world.verdict.isClean) this.#lastClean = this.#events.length;
    return this.#events.push({ atMs, ...event }) - 1;
  }

  /**
   * Records a note. A leading "** " marks a fault. A note that begins with the name of a program
   * goes to that program's lane.
   */
  note(text: string, sid?: Sid): void {
    const program = [...this.#programs].find((name) => text.startsWith(`${name} `) || text.startsWith(`${name}: `));
    if (text.startsWith('** ')) this.add({ topic: 'fault', text: text.slice(3) });
    else if (sid !== undefined) this.add({ lane: `S${sid}`, topic: 'disk', text });
    else this.add({ lane: program, topic: 'note', text: program === undefined ? text : text.slice(program.length + 1).trim() });
  }

  /** Shades a program's lane until the returned function is called. Servers need no such call. */
  beginFault(fault: { readonly lane: string; readonly text: string }): () => void {
    const { clock } = this.#world;
    const end = this.#faults.begin({ ...fault, fromMs: clock.now() });
    return () => end(clock.now());
  }

  /** Adds a lane for a program, and returns a connector that records the program's messages. */
  tap(program: string, inner: Connector): Connector {
    this.#programs.add(program);
    return {
      servers: inner.servers,
      connect: (index, handler) => {
        const sid = this.#world.ensemble.sids[index] as Sid;
        const connection = inner.connect(index, {
          onOpen: () => handler.onOpen(),
          onClose: (reason) => handler.onClose(reason),
          onMessage: (message) => {
            this.onReceived(program, sid, message);
            handler.onMessage(message);
          },
        });
        return {
          close: () => connection.close(),
          send: (message) => {
            this.onSent(program, sid, message);
            connection.send(message);
          },
        };
      },
    };
  }

  onSent(program: string, sid: Sid, message: ClientMessage): void {
    const isPing = message.kind === 'request' && message.request.type === OpCode.ping;
    this.#programs.add(program);
    const index = this.add({ lane: program, topic: isPing ? 'heartbeat' : 'client', text: describeClientMessage(message), to: `S${sid}` });
    if (message.kind === 'request') this.#history.onRequest({ session: this.#sessions.get(program), xid: message.xid }, index);
  }

  onReceived(program: string, sid: Sid, message: ServerMessage): void {
    const isPing = message.kind === 'reply' && message.xid === Xid.ping;
    if (message.kind === 'connected') this.#sessions.set(program, message.sessionId);
    this.add({ lane: program, topic: isPing ? 'heartbeat' : 'client', text: describeServerMessage(message), from: `S${sid}` });
  }

  onInput(sid: Sid, input: Input): void {
    this.#messages.onInput(sid, input);
  }

  onEffect(sid: Sid, effect: Effect): void {
    const lane = `S${sid}`;
    if (effect.type === 'append')
      this.add({ lane, topic: 'disk', text: `starts writing ${describeRun(effect.run)}`, zxids: rangeOf(effect.run) });
    else if (effect.type === 'deliver') this.#recordDelivery(lane, effect.run);
    else if (effect.type === 'status') this.add({ lane, topic: 'role', ...describeStatus(effect.status) });
    else if (effect.type === 'restore') {
      const { zxid } = effect.snapshot;
      this.add({ lane, topic: 'disk', text: `loads snapshot ${formatZxid(zxid)}`, state: { applied: zxid } });
    } else this.#messages.onEffect(sid, effect);
  }

  onDown(sid: Sid): void {
    this.add({ lane: `S${sid}`, topic: 'role', text: 'goes down', state: { role: 'down', applied: 0 } });
    // The next event may already be the restart.
    this.#faults.inspect(this.#lastMs);
  }

  onFlushed(sid: Sid, order: DiskOrder): void {
    const event = { lane: `S${sid}`, topic: 'disk' } as const;
    if (order.type === 'append') {
      this.add({
        ...event,
        text: `has ${describeRun(order.run)} on disk`,
        zxids: rangeOf(order.run),
        state: { onDisk: lastZxidOf(order.run) },
      });
    } else if (order.type === 'truncate') {
      this.add({ ...event, text: `has cut its log back to ${formatZxid(order.zxid)}`, state: { onDisk: order.zxid } });
    } else if (order.type === 'installSnapshot') {
      this.add({ ...event, text: `has snapshot ${formatZxid(order.snapshot.zxid)} on disk`, state: { onDisk: lastZxidIn(order) } });
    } else if ('epoch' in order) {
      this.add({ ...event, text: `has ${order.type === 'saveCurrentEpoch' ? 'current' : 'accepted'}Epoch ${order.epoch} on disk` });
    }
  }

  onRecovered(sid: Sid, image: StoredImage): void {
    const state = { role: 'electing', onDisk: lastZxidIn(image), applied: image.snapshot?.zxid ?? 0 } as const;
    const text = state.onDisk === 0 ? 'starts with an empty log' : `starts with a log up to ${formatZxid(state.onDisk)}`;
    this.add({ lane: `S${sid}`, topic: 'role', text, state });
  }

  /** Records the first delivery of a txn anywhere as its commit. */
  #recordDelivery(lane: string, run: Run): void {
    const known = run.payloads.slice(0, Math.max(0, this.#history.lastZxid - run.zxid + 1));
    if (known.length > 0) {
      const old = { ...run, payloads: known };
      this.add({ lane, topic: 'disk', text: `applies ${describeRun(old)}`, zxids: rangeOf(old), state: { applied: lastZxidOf(old) } });
    }
    for (let i = known.length; i < run.payloads.length; i++) {
      const zxid = (run.zxid + i) as Zxid;
      const text = `commits ${formatZxid(zxid)} ${this.#history.add(zxid, run.payloads[i] as Uint8Array)}`.trim();
      this.add({ lane, topic: 'commit', text, zxids: [zxid, zxid], state: { applied: zxid } });
    }
  }
}

function describeStatus({ state, leader, epoch, serving }: Status): { text: string; state: Pick<ServerState, 'role'> } {
  if (state === 'LOOKING') return { text: 'looks for a leader', state: { role: 'electing' } };
  if (!serving) return { text: state === 'LEADING' ? 'waits for its followers' : `syncs with S${leader}`, state: { role: 'syncing' } };
  if (state === 'LEADING') return { text: `leads epoch ${epoch}`, state: { role: 'leader' } };
  return { text: `follows S${leader}`, state: { role: state === 'FOLLOWING' ? 'follower' : 'observer' } };
}

function rangeOf(run: Run): [number, number] {
  return [run.zxid, lastZxidOf(run)];
}
