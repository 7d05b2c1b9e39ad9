/** The page: its header, and the view that the address names. */
import { type JSX, render } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Health } from '../../src/answers/health.js';
import type { Access } from '../../src/answers/tree.js';
import { linkTo, useAddress } from './address.js';
import { get, usePoll } from './api.js';
import { CoordinationView } from './coordination-views.js';
import { Dialogs } from './dialogs.js';
import { HealthView, toneOf, troubled } from './health-view.js';
import { JobView } from './job-views.js';
import { LineView } from './line-views.js';
import { Badge, Shared, Trouble } from './parts.js';
import { QueueView } from './queue-page.js';
import { TreeView } from './tree-view.js';
import { localTime, sentence } from './words.js';

const VIEWS = [
  'health',
  'locks',
  'elections',
  'jobs',
  'values',
  'queues',
  'limiters',
  'partitions',
  'machines',
  'sessions',
  'tree',
] as const;

function Page(): JSX.Element {
  const { view: name, query } = useAddress();
  const view = VIEWS.find((known) => known === name) ?? 'health';
  const polled = usePoll('health', view === 'health' ? 400 : 1_000, () => get<Health>('health'));
  const { mayChange = false, refusal } = usePoll('access', 1_000, () => get<Access>('access')).data ?? {};
  const { data: health, error } = polled;
  const verdict = error ? 'no answer' : health && (health.mayFail === null ? 'down' : `${health.mayFail} may fail`);
  useEffect(() => {
    document.title = [verdict, health?.service, 'Quorate'].filter(Boolean).join(' · ');
  }, [verdict, health?.service]);
  return (
    <Shared.Provider value={{ mayChange, nowMs: health?.atMs ?? Date.now() }}>
      <header>
        <h1>
          {health?.service === undefined ? (
            'Quorate'
          ) : (
            <>
              <bdi>{health.service}</bdi> <small>Quorate</small>
            </>
          )}
        </h1>
        <nav aria-label="Views">
          {VIEWS.map((each) => (
            <a key={each} href={linkTo(each)} aria-current={each === view ? 'page' : undefined}>
              {each.charAt(0).toUpperCase() + each.slice(1)}
            </a>
          ))}
        </nav>
        <span role="status">{health && <Badge tone={error ? 'red' : toneOf(health.mayFail)}>{verdict}</Badge>}</span>
        {health !== undefined && troubled(health) !== undefined && (
          <a href={linkTo('health')}>
            <Badge tone="amber">{troubled(health)}s in trouble</Badge>
          </a>
        )}
        {refusal !== undefined && <small class="refusal">{sentence({ message: refusal })}</small>}
      </header>
      <Dialogs>
        <main class={error && 'stale'}>
          {error && health ? (
            <p class="notice red" role="alert">
              This page has had no answer since {localTime(health.atMs)}, and shows what it knew then. {sentence(error)}
            </p>
          ) : (
            view === 'health' && <Trouble of={polled} />
          )}
          {view === 'health' ? (
            health && <HealthView health={health} />
          ) : view === 'tree' ? (
            <TreeView path={query.path ?? '/'} />
          ) : view === 'jobs' && query.path ? (
            <JobView path={query.path} />
          ) : view === 'queues' && query.path ? (
            <QueueView key={query.path} path={query.path} />
          ) : (view === 'locks' || view === 'elections') && query.path ? (
            <LineView key={query.path} topic={view} path={query.path} />
          ) : (
            <CoordinationView key={view} topic={view} />
          )}
        </main>
      </Dialogs>
    </Shared.Provider>
  );
}

render(<Page />, document.body);
