/** The views of everything that coordinators and recipes store, and of the sessions. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { Contender, Coordination, Line, Machine, Queue, Replica, Session, Topic, Value } from '../../src/answers/coordination.js';
import type { TaskQueue } from '../../src/answers/queues.js';
import { useAddress } from './address.js';
import { get, post, usePoll } from './api.js';
import { Change, Dialog } from './dialogs.js';
import { Jobs } from './job-views.js';
import { Filter } from './lists.js';
import { PartitionGroups } from './partition-views.js';
import { Badge, PathLink, SessionLink, Shared, Table, Trouble, When } from './parts.js';
import { Limiters, Queues } from './queue-views.js';
import { counted, duration, localTime, size } from './words.js';

type Rows = Omit<Coordination, 'queues'> & { readonly queues: readonly (TaskQueue | Queue)[] };

const TOPICS: { readonly [T in Topic]: { readonly none: string; show(props: { readonly rows: Rows[T] }): JSX.Element } } = {
  locks: { none: 'Nobody holds a lock.', show: ({ rows }) => <Lines rows={rows} words={['Lock', 'Holder', 'Held for', 'Waiting']} /> },
  elections: {
    none: 'Nobody leads.',
    show: ({ rows }) => <Lines rows={rows} words={['Election', 'Leader', 'Leads for', 'Standing by']} />,
  },
  jobs: { none: 'No job is scheduled.', show: Jobs },
  values: { none: 'No value is set.', show: Values },
  queues: { none: 'No queue was found.', show: Queues },
  limiters: { none: 'No limiter was used.', show: Limiters },
  partitions: { none: 'No instance shares partitions.', show: PartitionGroups },
  machines: { none: 'No state machine was found.', show: Machines },
  sessions: { none: 'No session was found.', show: Sessions },
};

export function CoordinationView({ topic }: { readonly topic: Topic }): JSX.Element {
  const polled = usePoll('coordination', 1_000, () => get<Coordination>('coordination'));
  const { find = '' } = useAddress().query;
  const { data } = polled;
  if (data === undefined) return <Trouble of={polled} />;
  const all: readonly object[] = topic === 'queues' ? [...data.taskQueues, ...data.queues] : data[topic];
  const rows = all.filter((row) => textsOf(row).some((text) => text.toLowerCase().includes(find.trim().toLowerCase())));
  const { none, show: Show } = TOPICS[topic];
  return (
    <>
      <Trouble of={polled} />
      <div class="bar">
        <Filter key={topic} label="Filter" />
        <small>
          {rows.length} of {all.length}, read <When atMs={data.atMs} />
        </small>
      </div>
      {rows.length > 0 ? <Show rows={rows as never} /> : <p class="empty">{all.length === 0 ? none : 'Nothing matches the filter.'}</p>}
      {data.gaps
        .filter((gap) => (gap.topic ?? topic) === topic)
        .map(({ text }) => (
          <p key={text} class="muted">
            {text}
          </p>
        ))}
    </>
  );
}

function textsOf(value: unknown): string[] {
  return typeof value === 'string' ? [value] : typeof value === 'object' ? Object.values(value ?? {}).flatMap(textsOf) : [];
}

function Lines({
  rows,
  words,
}: {
  readonly rows: readonly Line[];
  readonly words: readonly [string, string, string, string];
}): JSX.Element {
  const { nowMs } = useContext(Shared);
  const [name, holder, age, waiting] = words;
  const columns: Record<string, (line: Line) => ComponentChildren> = {
    [name]: (line) => <PathLink path={line.path}>{line.name}</PathLink>,
    [holder]: ({ holders, holderCount }) => <Contenders some={holders} count={holderCount} />,
    [age]: ({ holders: [first] }) =>
      first && <time title={`since ${localTime(first.sinceAtMs)}`}>{duration(nowMs - first.sinceAtMs)}</time>,
    [waiting]: ({ waiters, waiterCount }) =>
      waiterCount === 0 ? <span class="muted">nobody</span> : <Contenders some={waiters} count={waiterCount} hasAges />,
  };
  return <Table rows={rows} keyOf={({ path }) => path} columns={columns} />;
}

function Contenders({
  some,
  count,
  hasAges,
}: {
  readonly some: readonly Contender[];
  readonly count: number;
  readonly hasAges?: true;
}): JSX.Element {
  const { nowMs } = useContext(Shared);
  return (
    <ul>
      {some.map(({ path, session, instance, isShared, sinceAtMs }) => (
        <li key={path}>
          <SessionLink id={session}>{instance}</SessionLink> {isShared && <Badge tone="muted">shared</Badge>}{' '}
          {hasAges && <small>for {duration(nowMs - sinceAtMs)}</small>}
        </li>
      ))}
      {count > some.length && <li class="muted">and {(count - some.length).toLocaleString()} more</li>}
    </ul>
  );
}

function Values({ rows }: { readonly rows: readonly Value[] }): JSX.Element {
  const columns: Record<string, (value: Value) => ComponentChildren> = {
    Value: ({ path, name }) => <PathLink path={path}>{name}</PathLink>,
    Content: ({ text, path }) =>
      text === undefined ? <PathLink path={path}>too large for this list</PathLink> : <code class="wraps">{text}</code>,
    Size: ({ bytes }) => size(bytes),
    Changed: ({ changedAtMs, version }) => (
      <>
        <When atMs={changedAtMs} /> <small>version {version.toLocaleString()}</small>
      </>
    ),
  };
  return <Table rows={rows} keyOf={({ path }) => path} columns={columns} />;
}

function Machines({ rows }: { readonly rows: readonly Machine[] }): JSX.Element {
  const columns: Record<string, (machine: Machine) => ComponentChildren> = {
    Machine: ({ path, name }) => <PathLink path={path}>{name}</PathLink>,
    Version: ({ version }) => (version === null ? <span class="muted">not reported</span> : `version ${version}`),
    Log: ({ segment, entries }) => `${counted(entries, 'entry', 'entries')} in segment ${segment}`,
    Replicas: (machine) => (
      <ul>
        {machine.replicas.map((replica) => (
          <li key={replica.path}>
            <SessionLink id={replica.session}>{replica.name.replace(/-0x[\da-f]+-\w+$/, '')}</SessionLink> {progressOf(replica, machine)}{' '}
            <small>
              {replica.version !== undefined && `code of version ${replica.version}, `}reported <When atMs={replica.reportedAtMs} />
            </small>
          </li>
        ))}
        {machine.replicas.length === 0 && <li class="muted">none runs</li>}
      </ul>
    ),
  };
  return <Table rows={rows} keyOf={({ path }) => path} columns={columns} />;
}

function progressOf({ segment, entries }: Replica, log: Machine): JSX.Element {
  if (segment === undefined || entries === undefined) return <Badge tone="muted">starting</Badge>;
  if (segment < log.segment) return <Badge tone="amber">in segment {segment}</Badge>;
  if (entries >= log.entries) return <Badge tone="green">up to date</Badge>;
  return <Badge tone="blue">{counted(log.entries - entries, 'entry', 'entries')} behind</Badge>;
}

function Sessions({ rows }: { readonly rows: readonly Session[] }): JSX.Element {
  const columns: Record<string, (session: Session) => ComponentChildren> = {
    Session: ({ id }) => <code>{id}</code>,
    Client: ({ instance, address }) => <bdi>{[instance, address].filter(Boolean).join(' at ')}</bdi>,
    Timeout: ({ timeoutMs }) => timeoutMs && duration(timeoutMs),
    Owns: (session) => <Owned session={session} />,
  };
  if (useContext(Shared).mayChange)
    columns.Action = (session) => (
      <Change label="End…">
        <EndSession session={session} />
      </Change>
    );
  return <Table rows={rows} keyOf={({ id }) => id} columns={columns} />;
}

function Owned({ session: { owns, ownedCount } }: { readonly session: Session }): JSX.Element {
  return (
    <ul>
      {owns.map(({ path, role }) => (
        <li key={path}>
          <PathLink path={path}>{role ?? path}</PathLink>
        </li>
      ))}
      {ownedCount > owns.length && <li class="muted">{counted(ownedCount - owns.length, 'further ephemeral')}</li>}
      {ownedCount === 0 && <li class="muted">nothing</li>}
    </ul>
  );
}

function EndSession({ session }: { readonly session: Session }): JSX.Element {
  const { id, instance } = session;
  return (
    <Dialog title={`End the session of ${instance ?? id}`} verb="End session" act={() => post('end-session', { id })}>
      <p>It loses all of this at once:</p>
      <Owned session={session} />
      <p class="notice amber">
        Its client learns of it only later, and may work on beside the next holder. A fencing token guards against that.
      </p>
    </Dialog>
  );
}
