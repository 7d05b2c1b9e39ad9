/**
 * A machine whose members are instances: a queue with its workers, or a limiter with its users.
 * Every instance that has it open watches the znodes of all members, and reports those that go.
 */
import { type Client, unless } from '@quorate/client/internal';
import type { ResultOf } from '@quorate/machine';
import { CreateMode, formatSessionId, joinPath, type Stat } from '@quorate/protocol/internal';
import { isRecipeError, untilGone } from '@quorate/recipes/internal';
import type { Context } from '../context.js';
import { RoomKeeper } from '../memory/room-keeper.js';
import { type MachineSpec, type OpenReplica, ReopeningReplica } from '../reopening-replica.js';
import { type ReportedMachine, Reporter } from '../summaries/reporter.js';
import { Member, type MemberZnode, submitLeave } from './member.js';
import type { MemberCommands, MemberTable } from './member-table.js';

/** The pause after the servers have refused to show a member, in milliseconds. */
const PAUSE_MS = 5_000;

type LeftOf<C extends MemberCommands> = ResultOf<C['leave']>;

export class MemberGroup<State extends MemberTable, C extends MemberCommands, Q = unknown> {
  readonly replica: ReopeningReplica<State, C, Q>;
  readonly spec: MachineSpec<State, C>;
  readonly reporter: Reporter<State, C>;
  readonly memory: RoomKeeper<State, C>;
  readonly #context: Context;
  readonly #members: string;
  readonly #onDeath: (left: LeftOf<C>) => void;

  /** @param onDeath receives the result of each `leave` that this instance submits for another. */
  constructor(context: Context, spec: ReportedMachine<State, C, Q>, onDeath: (left: LeftOf<C>) => void = () => {}) {
    this.#context = context;
    this.spec = spec;
    this.#members = joinPath(spec.path, 'members');
    this.#onDeath = onDeath;
    this.memory = new RoomKeeper(context, spec);
    this.reporter = new Reporter(context, spec, this.memory);
    this.replica = new ReopeningReplica(context, spec, {
      onOpened: (opened) => {
        this.memory.begin(opened);
        this.#watchAll(opened);
        this.reporter.begin(opened);
      },
      onLastLeaving: (opened) => this.reporter.writeNow(opened),
    });
  }

  /**
   * Creates the znode of a new member. The caller lets it join, and ends it.
   *
   * @throws the error of the replica, or of a request.
   */
  async enter(): Promise<Member<State, C>> {
    const { sessions } = this.#context;
    const opened = await this.replica.opened();
    // The replica may have been a stand-in. Its limit must be in the log before its first task.
    this.memory.look();
    const suffix = sessions.client.random.uint32().toString(36);
    const znode = await sessions.run((client, signal) => this.#createZnode(client, suffix, signal), opened.ended);
    return new Member(znode, opened, this.#context.freshness);
  }

  async #createZnode(client: Client, suffix: string, signal: AbortSignal): Promise<MemberZnode> {
    const { acl, tokens } = this.#context;
    const name = `${formatSessionId(client.sessionId)}-${suffix}`;
    const path = joinPath(this.#members, name);
    await client.ensurePath(this.#members, { acl, signal });
    let stat: Stat | undefined;
    while (stat === undefined) {
      await unless('NODE_EXISTS', client.create(path, '', { mode: CreateMode.EPHEMERAL, acl, signal }));
      stat = await client.exists(path, { signal });
    }
    await tokens.catchUp(client);
    return { name, path, client, fencingToken: tokens.of(client, stat.czxid) };
  }

  #watchAll(opened: OpenReplica<State, C>): void {
    const watched = new Set<string>();
    let joins = -1;
    const look = (): void => {
      const { state } = opened;
      if (state.joins === joins) return;
      joins = state.joins;
      for (const member of state.members.keys()) {
        if (watched.has(member)) continue;
        watched.add(member);
        void this.#watch(opened, member).then(() => watched.delete(member));
      }
    };
    opened.onChange(look);
    look();
  }

  /** Lets a member leave once its znode has gone. Never rejects. */
  #watch(opened: OpenReplica<State, C>, member: string): Promise<void> {
    const { sessions, logger } = this.#context;
    const path = joinPath(this.#members, member);
    const signal = opened.ended;
    const hasLeft = (): boolean => !opened.state.members.has(member);
    const onError = (err: unknown): void => {
      if (!isRecipeError(err, 'DISPOSED'))
        logger.error({ err, path }, `this instance cannot tell whether a member of ${this.spec.subject} is alive, and will try again`);
    };
    return sessions.repeat({ signal, pauseMs: PAUSE_MS, onError, isDone: hasLeft }, async () => {
      await sessions.run((client, either) => untilGoneAtLeader(client, path, either), signal);
      if (!hasLeft()) this.#onDeath(await submitLeave<C>(this.replica, { member, isOrderly: false }));
    });
  }
}

/** A server that lags behind may not have the znode yet. So a txn confirms that it has gone. */
async function untilGoneAtLeader(client: Client, path: string, signal: AbortSignal): Promise<void> {
  for (;;) {
    await untilGone(client, path, { signal });
    if ((await unless('NO_NODE', client.multi([{ op: 'check', path }], { signal }))) === undefined) return;
  }
}
