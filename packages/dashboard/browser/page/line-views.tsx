/** The lists of locks and of elections, and all who stand in the line of one. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { Contender, Line, LineDetail } from '../../src/answers/coordination.js';
import { linkTo } from './address.js';
import { get, usePoll } from './api.js';
import { Pager, usePage } from './lists.js';
import { Badge, Facts, PathLink, SessionLink, Shared, Table, Trouble } from './parts.js';
import { counted, duration, localTime } from './words.js';

const WORDS = {
  locks: { line: 'Lock', holder: 'Holder', age: 'Held for', waiting: 'Waiting' },
  elections: { line: 'Election', holder: 'Leader', age: 'Leads for', waiting: 'Standing by' },
};

type LineTopic = keyof typeof WORDS;

export function Lines({ rows, topic }: { readonly rows: readonly Line[]; readonly topic: LineTopic }): JSX.Element {
  const { line, holder, age, waiting } = WORDS[topic];
  const columns: Record<string, (line: Line) => ComponentChildren> = {
    [line]: ({ path, name }) => (
      <div class="line-name">
        <PathLink path={path}>{name}</PathLink>
      </div>
    ),
    [holder]: ({ path, holders, holderCount }) => <Contenders some={holders} count={holderCount} all={linkTo(topic, { path })} />,
    [age]: ({ holders: [first] }) => first && <Age of={first} />,
    [waiting]: ({ path, waiters, waiterCount }) =>
      waiterCount === 0 ? (
        <span class="muted">nobody</span>
      ) : (
        <Contenders some={waiters} count={waiterCount} all={linkTo(topic, { path })} hasAges />
      ),
  };
  return <Table rows={rows} keyOf={({ path }) => path} columns={columns} />;
}

export function LineView({ topic, path }: { readonly topic: LineTopic; readonly path: string }): JSX.Element {
  const page = usePage();
  const polled = usePoll(`${page} ${path}`, 1_000, () => get<LineDetail>('line', { path, page: String(page) }));
  if (polled.latest === undefined) return <Trouble of={polled} />;
  const { name, holderCount, waiterCount, unlistedCount, wasRefused, pages } = polled.latest;
  const { line, holder, waiting } = WORDS[topic];
  const columns: Record<string, (contender: LineDetail['contenders'][number]) => ComponentChildren> = {
    Place: ({ position }) => position.toLocaleString(),
    Client: (contender) => <Client of={contender} />,
    State: ({ position }) => (position <= holderCount ? <Badge tone="green">{holder}</Badge> : waiting),
    For: (contender) => <Age of={contender} />,
  };
  return (
    <>
      <h2>
        {line} <bdi class="wraps">{name}</bdi>
      </h2>
      <Facts of={{ [waiting]: waiterCount.toLocaleString(), Znode: <PathLink path={path} /> }} />
      <Pager pages={pages} />
      <Trouble of={polled} />
      {polled.data && <Table rows={polled.data.contenders} keyOf={(contender) => contender.path} columns={columns} />}
      {pages + unlistedCount === 0 && !wasRefused && <p class="empty">Nobody stands in this line.</p>}
      {unlistedCount > 0 && (
        <p class="muted">The line is too long. Only the view Tree has its {counted(unlistedCount, 'further znode')}.</p>
      )}
      {wasRefused && <p class="muted">ACLs hide some znodes from this client.</p>}
    </>
  );
}

interface ContendersProps {
  readonly some: readonly Contender[];
  readonly count: number;
  /** The address at which all are shown. */
  readonly all: string;
  readonly hasAges?: true;
}

function Contenders({ some, count, all, hasAges }: ContendersProps): JSX.Element {
  return (
    <ul>
      {some.map((contender) => (
        <li key={contender.path}>
          <Client of={contender} />{' '}
          {hasAges && (
            <small>
              for <Age of={contender} />
            </small>
          )}
        </li>
      ))}
      {count > some.length && (
        <li>
          <a href={all}>and {(count - some.length).toLocaleString()} more</a>
        </li>
      )}
    </ul>
  );
}

function Client({ of: { session, instance, isShared } }: { readonly of: Contender }): JSX.Element {
  return (
    <>
      <SessionLink id={session}>{instance}</SessionLink> {isShared && <Badge tone="muted">shared</Badge>}
    </>
  );
}

function Age({ of: { sinceAtMs } }: { readonly of: Contender }): JSX.Element {
  return <time title={`since ${localTime(sinceAtMs)}`}>{duration(useContext(Shared).nowMs - sinceAtMs)}</time>;
}
