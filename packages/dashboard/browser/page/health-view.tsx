/** The first view: how many servers may fail, and why. */
import type { JSX } from 'preact';
import type { Health, ServerHealth, ServerState } from '../../src/answers/health.js';
import { linkTo } from './address.js';
import { post } from './api.js';
import { Change, Dialog } from './dialogs.js';
import { Badge, JobLink, type Tone, When } from './parts.js';
import { Plots } from './plots.js';
import { counted, localTime, size } from './words.js';

const STATES: Record<ServerState, readonly [words: string, Tone]> = {
  leading: ['leader', 'blue'],
  following: ['follower', 'green'],
  lagging: ['lags', 'amber'],
  looking: ['runs, has no leader', 'amber'],
  stopping: ['stopping', 'amber'],
  left: ['left', 'muted'],
  down: ['down', 'red'],
  unknown: ['not seen', 'muted'],
};

export function toneOf(mayFail: number | null): Tone {
  return mayFail === null ? 'red' : mayFail === 0 ? 'amber' : 'green';
}

export function HealthView({ health }: { readonly health: Health }): JSX.Element {
  const { service, mayFail, servers, warnings, events, lastKnown } = health;
  const hasTrouble = troubled(health) !== undefined;
  return (
    <>
      <section class={`verdict ${isAlone(health) && !hasTrouble ? 'green' : toneOf(mayFail)}`} aria-label="Verdict">
        <strong>{isAlone(health) ? (hasTrouble ? '!' : '✓') : (mayFail ?? '✕')}</strong>
        <div>
          <h2>{headline(health)}</h2>
          <p class="muted">
            {mayFail !== null && summary(health)}
            {lastKnown !== undefined && `Last seen working at ${localTime(lastKnown.atMs)}. Then: ${summary(lastKnown)}`}
          </p>
        </div>
        {mayFail !== null && servers.length > 1 && (
          <Change label="Hand over…">
            <HandOver health={health} />
          </Change>
        )}
      </section>
      {warnings.length > 0 && (
        <ul aria-label="Warnings">
          {warnings.map(({ text, advice, job, queue }) => (
            <li key={text} class={`notice ${mayFail === null || (job ?? queue) !== undefined ? 'red' : 'amber'}`}>
              <b>{text}</b> {advice} {job !== undefined && <JobLink path={job}>Show its history</JobLink>}
              {queue !== undefined && <a href={linkTo('queues', { path: queue })}>Show its tasks</a>}
            </li>
          ))}
        </ul>
      )}
      <ul class="servers" aria-label="Servers">
        {servers
          .toSorted(
            (a, b) => Number(a.state === 'left') - Number(b.state === 'left') || a.name.localeCompare(b.name, 'en', { numeric: true }),
          )
          .map((server) => (
            <ServerCard key={server.sid} server={server} isService={service !== undefined} />
          ))}
      </ul>
      <h2>The last hour</h2>
      <Plots nowMs={health.atMs} nameOf={(sid) => nameOf(sid, health)} />
      <h2>Recent events</h2>
      {events.length === 0 && <p class="muted">None was seen.</p>}
      <ul class="events" aria-label="Events">
        {events.map((event) => (
          <li key={JSON.stringify(event)}>
            <When atMs={event.atMs} /> {eventText(event, (sid) => nameOf(sid, health))}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Returns true if one server is all that was asked for, as with `file:`, and it serves. */
function isAlone({ service, mayFail, servers }: Health): boolean {
  return service === undefined && mayFail !== null && servers.length === 1;
}

export function troubled({ warnings }: Health): 'job' | 'queue' | undefined {
  return (['job', 'queue'] as const).find((kind) => warnings.some((warning) => warning[kind] !== undefined));
}

function headline(health: Health): string {
  const { mayFail, servers } = health;
  const kind = troubled(health);
  if (isAlone(health)) return `The only server is up${kind === undefined ? '' : `, but a ${kind} is in trouble`}`;
  if (mayFail !== null) return `server ${mayFail === 1 ? 'failure' : 'failures'} can be tolerated`;
  return servers.some(({ state }) => state === 'looking')
    ? 'The ensemble is down: it has no leader'
    : 'The ensemble is down, or out of reach';
}

function nameOf(sid: number | null, { servers }: Health): string {
  return servers.find((server) => server.sid === sid)?.name ?? `Server ${sid}`;
}

function summary(health: Health): string {
  const { servers, leader, znodes } = health;
  const voters = servers.filter(({ votes }) => votes);
  const up = voters.filter(({ state }) => state === 'leading' || state === 'following');
  const parts = [
    `${up.length} of ${counted(voters.length, 'voter')} up`,
    leader !== null && `${nameOf(leader, health)} leads`,
    znodes && counted(znodes, 'znode'),
  ];
  return parts.filter(Boolean).join(' · ');
}

function ServerCard({
  server: { sid, name, address, isLocal, votes, state, problem, behind, syncMs, connections, disk, slowDisk },
  isService,
}: {
  readonly server: ServerHealth;
  readonly isService: boolean;
}): JSX.Element {
  const [usual, tone] = STATES[state];
  const words = state === 'following' && !votes ? 'observer' : state === 'down' && isService ? 'failed' : usual;
  const isGone = state === 'down' || state === 'left';
  const facts = [
    state === 'left' && 'It was shut down in good order.',
    problem && (state === 'down' && !isLocal ? `No reply: ${problem}` : problem),
    slowDisk && `slow disk: ${slowDisk}`,
    // Without writes, even a frozen server has acknowledged everything.
    behind !== undefined && (behind === 0 ? state === 'following' && 'up to date' : `${counted(behind, 'txn')} behind`),
    syncMs !== undefined && `syncs in ${syncMs.toFixed(syncMs < 10 ? 1 : 0)} ms`,
    typeof connections === 'number' && counted(connections, 'connection'),
  ];
  return (
    <li class={tone}>
      <h3>
        <bdi>{name}</bdi> <Badge tone={tone}>{words}</Badge>
      </h3>
      <p>
        {[votes ? 'voter' : 'no vote', address !== name && address, name !== `Server ${sid}` && `sid ${sid}`].filter(Boolean).join(' · ')}
      </p>
      {isLocal && (
        <p>
          <b>This page comes from here.</b>
        </p>
      )}
      <p class="muted">{facts.filter(Boolean).join(' · ')}</p>
      {disk !== undefined && !isGone && (
        <p class="muted">
          <meter aria-label="Used disk space" max={disk.total} value={disk.total - disk.free} title={`of ${size(disk.total)}`} />{' '}
          {size(disk.free)} of disk free
        </p>
      )}
    </li>
  );
}

function HandOver({ health }: { readonly health: Health }): JSX.Element {
  return (
    <Dialog title="Hand over the leadership" verb="Hand over" act={() => post('hand-over', {})}>
      <p>
        {nameOf(health.leader, health)} passes the leadership to a voter that is up to date. Clients keep their sessions and their
        connections.
      </p>
    </Dialog>
  );
}

function eventText(event: Health['events'][number], name: (sid: number) => string): string {
  switch (event.type) {
    case 'leader':
      return `${name(event.sid)} leads, in epoch ${event.epoch}.`;
    case 'no-leader':
      return 'The leader is lost, and an election begins.';
    case 'members':
      return `The members change. Voters: ${event.voters.map(name).join(', ')}. Observers: ${event.observers.map(name).join(', ') || 'none'}.`;
    case 'lost':
      return `${name(event.sid)} stops following.`;
    case 'back':
      return `${name(event.sid)} follows again.`;
    case 'expired':
      return `Session ${event.session} expires${event.ephemerals === 0 ? '' : `, with ${counted(event.ephemerals, 'ephemeral')}`}.`;
    default:
      // A newer server may know more kinds.
      return JSON.stringify(event);
  }
}
