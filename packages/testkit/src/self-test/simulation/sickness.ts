/**
 * The phase of a run in which disks are sick for good. It plays a scene, and checks what clients
 * get while the fault lasts (docs/reference/guarantees.md). The status of a server proves nothing
 * here, so a witness at each server measures it.
 */
import type { Random } from '@quorate/ports';
import { ErrorCode } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { injectFault } from '../../faults/inject-fault.js';
import type { SimWorld } from '../../sim-world.js';
import { chance, millis, pick } from '../../world/random-streams.js';
import { describeStall, HANGS } from '../../world/stall.js';
import type { Witness } from '../load/witness.js';
import { type LivenessParts, livenessBoundMs } from './liveness.js';
import { type SickScene, type SickStage, sceneOf } from './sick-scenes.js';

/** The time of a round on sound disks, with a hand-over or a new epoch in the middle. */
const ROUND_MS_MAX = 500;
/** The least delay of a flush for which a follower must step aside. */
const SICK_FROM_MS = 500;
/** The flushes for which a round may wait at a server that is not that slow. */
const ROUND_FLUSHES = 30;
/** The times in which a stall is found: by one long flush, or by lags that add up. */
const FOUND_MS = { stall: 2_000, lags: 15_000 };
/** The time in which a client tries another server. */
const RECONNECT_MS = 2_000;
/** The time for which the service is watched. Every timeout of servers and sessions fits in. */
const WATCH_MS = 12_000;

export class Sickness {
  readonly #world: SimWorld;
  readonly #parts: LivenessParts;
  readonly #scene: SickScene;
  readonly #random: Random;
  /** The delay of each server whose flushes are stalled. */
  readonly #delays = new Map<Sid, number>();
  #hasCrashed = false;

  constructor(world: SimWorld, parts: LivenessParts) {
    this.#world = world;
    this.#parts = parts;
    this.#scene = sceneOf(world.knobs.seed);
    this.#random = world.streams.stream('sickness');
  }

  run(): void {
    const { clock, ensemble, knobs, verdict } = this.#world;
    this.#parts.tasks.runUntil(clock.now() + livenessBoundMs(knobs), () => this.#idleServers.length > 0);
    if (this.#idleServers.length > 0) return this.#fail(`servers ${this.#idleServers} do not serve before the fault`);
    const witnesses = ensemble.sids.map((sid) => this.#parts.load.witnessAt(sid));
    this.#wait(millis(this.#random, 1_000, 4_000));
    this.#parts.tasks.runUntil(clock.now() + knobs.tickTimeMs, () => ensemble.leader === undefined);
    if (!verdict.isClean) return;
    for (const witness of witnesses) witness.takeLongestMs();
    this.#scene.play(this.#makeStage());
    if (this.#scene.owes === 'same leader') this.#checkLeaderStays();
    else this.#checkService(witnesses);
    for (const witness of witnesses) witness.stop();
  }

  #checkService(witnesses: readonly Witness[]): void {
    const { ensemble } = this.#world;
    this.#wait(this.#pauseMsMax);
    const isSeamless = this.#scene.owes === 'no wait';
    for (const witness of witnesses) this.#checkRounds(witness, isSeamless && !this.#delays.has(witness.home) ? ROUND_MS_MAX : HANGS);
    this.#wait(WATCH_MS);
    const bearableMs = Math.max(0, ...[...this.#delays.values()].filter((delayMs) => delayMs < SICK_FROM_MS));
    for (const witness of witnesses) {
      this.#checkRounds(witness, ROUND_MS_MAX + ROUND_FLUSHES * bearableMs);
      if (isSeamless && bearableMs === 0 && witness.hasLostLease) this.#fail(`the client of server ${witness.home} has lost its lease`);
    }
    // The leader may be between two epochs.
    this.#parts.tasks.runUntil(this.#world.clock.now() + WATCH_MS, () => this.#idleServers.length > 0);
    if (this.#idleServers.length > 0) this.#fail(`the sound servers ${this.#idleServers} do not serve`);
    const counted = ensemble.server(ensemble.leader ?? 0)?.members?.filter((sid) => (this.#delays.get(sid) ?? 0) >= SICK_FROM_MS) ?? [];
    if (counted.length > 0) this.#fail(`the leader lists the sick servers ${counted} as synchronized`, 51);
  }

  #checkRounds(witness: Witness, limitMs: number): void {
    const longestMs = witness.takeLongestMs();
    if (longestMs > limitMs) this.#fail(`the client that began at server ${witness.home} has waited ${Math.round(longestMs)} ms`);
  }

  /** The time after a scene from which every client must be served at full speed. */
  get #pauseMsMax(): number {
    const { syncLimit, tickTimeMs, sessionTimeoutTicks } = this.#world.knobs;
    const foundMs = [...this.#delays.values()].every((delayMs) => delayMs >= FOUND_MS.stall) ? FOUND_MS.stall : FOUND_MS.lags;
    // A crash may be silent, to the clients too. An election may begin with a back-off.
    const silenceTicks = this.#hasCrashed ? Math.max(syncLimit, sessionTimeoutTicks) : 0;
    const electionTicks = { 'no wait': 0, 'same leader': 0, pause: 2, outage: 4 }[this.#scene.owes];
    return foundMs + (silenceTicks + electionTicks) * tickTimeMs + RECONNECT_MS;
  }

  #checkLeaderStays(): void {
    const { ensemble } = this.#world;
    const { reference } = this.#parts;
    const up = ensemble.config.voters.filter((sid) => ensemble.isUp(sid));
    const statuses = up.map((sid) => ensemble.server(sid)?.status);
    this.#wait(WATCH_MS);
    const { length } = reference.committed;
    this.#wait(2 * WATCH_MS);
    const changed = up.filter((sid, at) => ensemble.server(sid)?.status !== statuses[at]);
    if (changed.length > 0) this.#fail(`servers ${changed} have changed their status, although no quorum is sound`, 52);
    if (reference.committed.length === length) this.#fail('nothing is committed any more');
  }

  /** The servers with sound flushes that do not serve. */
  get #idleServers(): Sid[] {
    const { ensemble } = this.#world;
    return ensemble.sids.filter((sid) => !this.#delays.has(sid) && ensemble.server(sid)?.status.serving !== true);
  }

  #makeStage(): SickStage {
    const world = this.#world;
    const { ensemble, trace } = world;
    const leader = ensemble.leader as Sid;
    return {
      random: this.#random,
      leader,
      followers: ensemble.config.voters.filter((sid) => sid !== leader),
      sids: ensemble.sids,
      stall: (server, { operation = 'flush', delayMs = this.#drawDelayMs() } = {}) => {
        trace.noteText(`** ${describeStall(server, operation, delayMs)} from now on`);
        injectFault(world, { type: 'stallDisk', server, operation, delayMs });
        if (operation === 'flush') this.#delays.set(server, delayMs);
      },
      crash: (server) => {
        trace.noteText(`** S${server} crashes`);
        injectFault(world, { type: 'crash', server });
        this.#hasCrashed = true;
      },
      restart: (server) => injectFault(world, { type: 'start', server }),
      handOver: (to) => injectFault(world, { type: 'handOver', server: leader, to }),
      reconfigure: (voters) => this.#reconfigure(leader, voters),
      wait: (ms) => this.#wait(ms),
    };
  }

  /** Draws a hang, or a delay of any magnitude from 10 ms to 100 s. */
  #drawDelayMs(): number {
    return chance(this.#random, 400) ? HANGS : millis(this.#random, 1, 10) * pick(this.#random, [10, 100, 100, 1_000, 1_000, 10_000]);
  }

  /** Asks until the leader proposes the change. It must first record the present members. */
  #reconfigure(leader: Sid, voters: readonly Sid[]): void {
    const { ensemble, knobs } = this.#world;
    for (let ticks = 0; ticks < knobs.initLimit; ticks++) {
      const config = { version: ensemble.config.version, voters: voters.toSorted((a, b) => a - b) };
      if (ensemble.server(leader)?.reconfigurer?.reconfigure(config) === ErrorCode.OK) return;
      this.#wait(knobs.tickTimeMs);
    }
    this.#fail('the leader refuses the change before the fault');
  }

  #wait(ms: number): void {
    const { clock } = this.#world;
    // The clock stops at its last task, so give it one at the end.
    clock.setTimer(ms, () => {});
    this.#parts.tasks.runUntil(clock.now() + ms);
  }

  #fail(message: string, rule?: number): void {
    const stalls = [...this.#delays].map(([sid, delayMs]) => `; ${describeStall(sid, 'flush', delayMs)}`);
    this.#world.verdict.fail('SoundMajority', `${message} (${this.#scene.name}${stalls.join('')})`, rule);
  }
}
