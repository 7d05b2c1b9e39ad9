/** The views of everything that coordinators and recipes store, and of the sessions. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { List, Machine, Replica, Rows, Session, Topic, Value } from '../../src/answers/coordination.js';
import { useAddress } from './address.js';
import { get, post, usePoll } from './api.js';
import { Change, Dialog } from './dialogs.js';
import { Jobs } from './job-views.js';
import { Lines } from './line-views.js';
import { Filter, Pager, usePage } from './lists.js';
import { PartitionGroups } from './partition-views.js';
import { Badge, PathLink, SessionLink, Shared, Table, Trouble, When } from './parts.js';
import { Limiters, Queues } from './queue-views.js';
import { counted, duration, size } from './words.js';

const TOPICS: { readonly [T in Topic]: { readonly none: string; show(props: { readonly rows: Rows[T] }): JSX.Element } } = {
  locks: { none: 'Nobody holds a lock.', show: ({ rows }) => <Lines rows={rows} topic="locks" /> },
  elections: { none: 'Nobody leads.', show: ({ rows }) => <Lines rows={rows} topic="elections" /> },
  jobs: { none: 'No job is scheduled.', show: Jobs },
  values: { none: 'No value is set.', show: Values },
  queues: { none: 'No queue was found.', show: Queues },
  limiters: { none: 'No limiter was used.', show: Limiters },
  partitions: { none: 'No instance shares partitions.', show: PartitionGroups },
  machines: { none: 'No state machine was found.', show: Machines },
  sessions: { none: 'No session was found.', show: Sessions },
};

export function CoordinationView({ topic }: { readonly topic: Topic }): JSX.Element {
  const find = useAddress().query.find?.trim() ?? '';
  const page = usePage();
  const polled = usePoll(`${topic} ${page} ${find}`, 1_000, () => get<List>('list', { topic, find, page: String(page) }));
  const { data } = polled;
  const pages = polled.latest?.pages ?? 0;
  const { none, show: Show } = TOPICS[topic];
  const emptiness = page > 1 || pages > 1 ? 'This page is empty.' : find === '' ? none : 'Nothing matches the filter.';
  return (
    <>
      <div class="bar">
        <Filter label="Filter" />
        <Pager pages={pages} />
        {data && (
          <small>
            {data.count.toLocaleString()} found, read <When atMs={data.atMs} />
          </small>
        )}
      </div>
      <Trouble of={polled} />
      {data && (data.rows.length > 0 ? <Show rows={data.rows as never} /> : <p class="empty">{emptiness}</p>)}
      {data?.gaps.map(({ text }) => (
        <p key={text} class="muted">
          {text}
        </p>
      ))}
    </>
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
            <SessionLink id={replica.session}>{replica.name.replace(/-0x[\da-f]+-[\w.]+$/, '')}</SessionLink> {progressOf(replica, machine)}{' '}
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
