/** The first view: how many servers may fail, and why. */
import type { JSX } from 'preact';
import type { Health, ServerHealth, ServerState } from '../../src/answers.js';
import { post } from './api.js';
import { Change, Dialog } from './dialogs.js';
import { Badge, type Tone, When } from './parts.js';
import { Plots } from './plots.js';
import { counted, localTime, size } from './words.js';

const STATES: Record<ServerState, readonly [words: string, Tone]> = {
  leading: ['leader', 'blue'],
  following: ['follower', 'green'],
  lagging: ['lags', 'amber'],
  looking: ['has no leader', 'amber'],
  down: ['down', 'red'],
  unknown: ['not seen', 'muted'],
};

export function toneOf(mayFail: number | null): Tone {
  return mayFail === null ? 'red' : mayFail === 0 ? 'amber' : 'green';
}

export function HealthView({ health }: { readonly health: Health }): JSX.Element {
  const { mayFail, servers, warnings, events, lastKnown } = health;
  return (
    <>
      <section class={`verdict ${toneOf(mayFail)}`} aria-label="Verdict">
        <strong>{mayFail ?? '✕'}</strong>
        <div>
          <h2>{mayFail === null ? 'The ensemble is down, or out of reach' : `more ${mayFail === 1 ? 'server' : 'servers'} may fail`}</h2>
          <p class="muted">
            {mayFail !== null && summary(health)}
            {lastKnown !== undefined && `Last seen at ${localTime(lastKnown.atMs)}: ${summary(lastKnown)}`}
          </p>
        </div>
        {mayFail !== null && servers.length > 1 && (
          <Change label="Hand over…" dialog={(close) => <HandOver health={health} close={close} />} />
        )}
      </section>
      <ul class="servers" aria-label="Servers">
        {servers.map((server) => (
          <ServerCard key={server.sid} server={server} />
        ))}
      </ul>
      {warnings.length > 0 && (
        <ul aria-label="Warnings">
          {warnings.map(({ text, advice }) => (
            <li key={text} class="notice amber">
              <b>{text}</b> {advice}
            </li>
          ))}
        </ul>
      )}
      <h2>The last hour</h2>
      <Plots nowMs={health.atMs} />
      <h2>Recent events</h2>
      {events.length === 0 && <p class="muted">None was seen.</p>}
      <ul class="events" aria-label="Events">
        {events.map((event) => (
          <li key={JSON.stringify(event)}>
            <When atMs={event.atMs} /> {eventText(event)}
          </li>
        ))}
      </ul>
    </>
  );
}

function summary({ servers, leader, znodes }: Health): string {
  const voters = servers.filter(({ votes }) => votes);
  const up = voters.filter(({ state }) => state === 'leading' || state === 'following');
  const parts = [
    `${up.length} of ${counted(voters.length, 'voter')} up`,
    leader !== null && `server ${leader} leads`,
    znodes && counted(znodes, 'znode'),
  ];
  return parts.filter(Boolean).join(' · ');
}

function ServerCard({
  server: { sid, address, votes, state, behind, syncMs, connections, disk },
}: {
  readonly server: ServerHealth;
}): JSX.Element {
  const [words, tone] = STATES[state];
  const facts = [
    behind !== undefined && (behind === 0 ? 'up to date' : `${counted(behind, 'txn')} behind`),
    syncMs !== undefined && `syncs in ${syncMs.toFixed(syncMs < 10 ? 1 : 0)} ms`,
    typeof connections === 'number' && counted(connections, 'connection'),
  ];
  return (
    <li class={tone}>
      <h3>
        Server {sid} <Badge tone={tone}>{state === 'following' && !votes ? 'observer' : words}</Badge>
      </h3>
      <p>{[address, votes ? 'votes' : 'has no vote'].filter(Boolean).join(' · ')}</p>
      <p class="muted">{facts.filter(Boolean).join(' · ')}</p>
      {disk !== undefined && (
        <p class="muted">
          <meter aria-label="Used disk space" max={disk.total} value={disk.total - disk.free} /> {size(disk.free)} of {size(disk.total)}{' '}
          free
        </p>
      )}
    </li>
  );
}

function HandOver({ health, close }: { readonly health: Health; readonly close: () => void }): JSX.Element {
  return (
    <Dialog title="Hand over the leadership" verb="Hand over" act={() => post('hand-over', {})} onClose={close}>
      <p>Server {health.leader} passes the leadership to a voter that is up to date. Clients keep their sessions and their connections.</p>
    </Dialog>
  );
}

function eventText(event: Health['events'][number]): string {
  switch (event.type) {
    case 'leader':
      return `Server ${event.sid} leads, in epoch ${event.epoch}.`;
    case 'no-leader':
      return 'The leader is lost, and an election begins.';
    case 'members':
      return `The members change. Voters: ${event.voters.join(', ')}. Observers: ${event.observers.join(', ') || 'none'}.`;
    case 'lost':
      return `Server ${event.sid} stops following.`;
    case 'back':
      return `Server ${event.sid} follows again.`;
    case 'expired':
      return `Session ${event.session} expires${event.ephemerals === 0 ? '' : `, with ${counted(event.ephemerals, 'ephemeral')}`}.`;
    default:
      // A newer server may know more kinds.
      return JSON.stringify(event);
  }
}
