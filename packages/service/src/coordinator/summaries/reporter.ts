/**
 * Shows a queue or a limiter to the dashboard (docs/reference/data-formats.md).
 *
 * Of the instances that have the machine open, the owner of the ephemeral `reporter` writes the
 * summary and carries out orders. No command reads the summary, and an idle machine writes none.
 */

import { type CallOptions, type Client, firstOf, pause, unless, type WatchOptions, waitFor, withSignals } from '@quorate/client/internal';
import { CreateMode, isZooKeeperError, joinPath, type Stat } from '@quorate/protocol';
import { type Fields, untilFound } from '@quorate/recipes/internal';
import type { Context, MemoryFigures } from '../context.js';
import type { MachineSpec, OpenReplica } from '../reopening-replica.js';
import { textOf } from '../runs/failure.js';
import { type ExecuteOrder, serveOrders } from './orders.js';
import { type Summary, summaryWriter, type WriteSummary } from './summary.js';

/** The time from a change until the summary has it. */
const REPORT_MS = 1_000;

/** The pause after the servers have refused a request, in milliseconds. */
const PAUSE_MS = 5_000;

export interface ReportedMachine<State, C, Q = unknown> extends MachineSpec<State, C, Q> {
  summarize(state: State): Summary;
  /** Absent if the machine takes no orders. */
  readonly execute?: ExecuteOrder<State, C>;
}

interface MemorySource {
  readonly figures: MemoryFigures | undefined;
}

export class Reporter<State, C> {
  readonly #context: Context;
  readonly #spec: ReportedMachine<State, C>;
  readonly #memory: MemorySource | undefined;
  readonly #znodePath: string;
  readonly #leaving = new AbortController();
  #serving: Promise<void> | undefined;
  /** The last refusal that was logged. */
  #refusal: string | undefined;

  constructor(context: Context, spec: ReportedMachine<State, C>, memory?: MemorySource) {
    this.#memory = memory;
    this.#context = context;
    this.#spec = spec;
    this.#znodePath = joinPath(spec.path, 'reporter');
  }

  /** Tries to become the reporter, for as long as a replica runs. */
  begin(opened: OpenReplica<State, C>): void {
    this.#serving = this.#serve(opened);
  }

  /** Writes the last summary, unless another instance reports. Never rejects. */
  async leave(): Promise<void> {
    this.#leaving.abort();
    if (this.#context.sessions.isConnected) await this.#serving;
  }

  /** Writes the summary at once. Callers learn from it that the state is too large for them. */
  writeNow(opened: OpenReplica<State, C>): void {
    const write = this.#writerOf(this.#context.sessions.client, opened);
    write({ retry: false }).catch((error) => this.#warn(error));
  }

  async #serve(opened: OpenReplica<State, C>): Promise<void> {
    const { sessions } = this.#context;
    await withSignals([opened.ended, this.#leaving.signal, sessions.ended], (signal) =>
      sessions.repeat({ signal, pauseMs: PAUSE_MS, onError: (error) => this.#warn(error) }, () =>
        sessions.run((client, either) => this.#reportOrWait(client, opened, { signal: either }), signal),
      ),
    );
    await sessions.run((client, signal) => this.#resign(client, opened, { signal })).catch((error) => this.#warn(error));
  }

  /** Resolves when the reporter's znode has gone. Until then it reports, if that is its own. */
  async #reportOrWait(client: Client, opened: OpenReplica<State, C>, options: CallOptions): Promise<void> {
    const { acl, logger } = this.#context;
    const { path, execute } = this.#spec;
    const znode = await this.#createOrRead(client, options);
    if (znode === undefined) return;
    const isGone = async (watching: WatchOptions): Promise<boolean> =>
      (await client.exists(this.#znodePath, watching))?.czxid !== znode.czxid;
    const untilGone = (bounds: CallOptions): Promise<unknown> => untilFound(client, this.#znodePath, isGone, bounds);
    if (znode.ephemeralOwner !== client.sessionId) return void (await untilGone(options));
    const writeSummary = this.#writerOf(client, opened);
    const loops = [untilGone, (bounds: CallOptions) => this.#report(writeSummary, opened, bounds)];
    if (execute !== undefined) {
      const folder = joinPath(path, 'orders');
      const taker = { client, logger, path, znode, writeSummary, execute: (order: Fields) => execute(opened, order) };
      await unless('NODE_EXISTS', client.create(folder, '', { ...options, acl }));
      loops.push((bounds) => serveOrders(taker, folder, bounds));
    }
    await firstOf(options, loops);
  }

  /** Returns the znode of the reporter, which this session has created if there was none. */
  async #createOrRead(client: Client, options: CallOptions): Promise<Stat | undefined> {
    const { instance, acl } = this.#context;
    await unless('NODE_EXISTS', client.create(this.#znodePath, JSON.stringify(instance), { ...options, mode: CreateMode.EPHEMERAL, acl }));
    return client.exists(this.#znodePath, options);
  }

  /** Listens only for the first change after each summary, so a busy machine pays for no other. */
  async #report(writeSummary: WriteSummary, opened: OpenReplica<State, C>, options: CallOptions): Promise<never> {
    for (;;) {
      const changed = waitFor<void>(options.signal, (resolve) => opened.onChange(resolve));
      await Promise.all([changed, writeSummary(options).then(() => (this.#refusal = undefined))]);
      await pause(this.#context.sessions.clock, REPORT_MS, options);
    }
  }

  /** Stops being the reporter. A process that only adds a task has not reported that yet. */
  async #resign(client: Client, opened: OpenReplica<State, C>, options: CallOptions): Promise<void> {
    const znode = await (opened.ended.aborted ? client.exists(this.#znodePath, options) : this.#createOrRead(client, options));
    if (znode?.ephemeralOwner !== client.sessionId) return;
    if (!opened.ended.aborted) await this.#writerOf(client, opened)(options);
    await client.delete(this.#znodePath, options);
  }

  #writerOf(client: Client, opened: OpenReplica<State, C>): WriteSummary {
    const { path, summarize } = this.#spec;
    return summaryWriter(client, joinPath(path, 'summary'), this.#context.acl, () => {
      const summary = summarize(opened.state);
      const memory = this.#memory?.figures;
      return Number.isFinite(memory?.bytesMax) ? { ...summary, fields: { ...summary.fields, memory } } : summary;
    });
  }

  #warn(err: unknown): void {
    const { sessions, logger } = this.#context;
    const { path, subject } = this.#spec;
    // If the machine was deleted, its replica says so.
    if (sessions.ended.aborted || isZooKeeperError(err, 'NO_NODE') || textOf(err) === this.#refusal) return;
    this.#refusal = textOf(err);
    logger.warn({ err, path }, `the dashboard may show old figures of ${subject}: ${this.#refusal}`);
  }
}
