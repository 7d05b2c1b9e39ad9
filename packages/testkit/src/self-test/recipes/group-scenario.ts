import { decodeUtf8 } from '@quorate/protocol/internal';
import { type GroupView, Membership } from '@quorate/recipes';
import type { Actor, Scenario, Stage } from '../../scenario/scenario.js';
import { millis } from '../../world/random-streams.js';
import { judgeNothingLeft } from './nothing-left.js';

const PATH = '/groups/one';

/** The number of pairs of changes that one member makes at the end. */
const PAIRS = 40;

/**
 * Members come, go and die, and others watch the group. In the end every viewer sees the same
 * members, and exactly those that exist.
 */
export const groupScenario: Scenario = {
  name: 'group',
  async play(stage) {
    await Promise.all([
      ...['a', 'b', 'c'].map((name) => stage.spawn(name, (actor) => joinAndLeave(stage, actor))),
      ...['viewer-a', 'viewer-b'].map((name) => stage.spawn(name, (actor) => watchGroup(stage, actor))),
      // If this process could lose its session, the group might be empty just when a viewer looks.
      stage.spawn('last', (actor) => joinAtTheEnd(stage, actor), { unharmed: true }),
    ]);
    await stage.spawn('restless', (actor) => changeInPairs(stage, actor), { unharmed: true });
    await judgeNothingLeft(stage, PATH);
  },
};

async function joinAndLeave(stage: Stage, { name, id, client, random, finishSignal, pause }: Actor): Promise<void> {
  const group = new Membership(client, PATH);
  while (!finishSignal.aborted) {
    const joined = await group.join(name, { data: id });
    await pause(millis(random, 0, stage.sessionTimeoutMs / 4), joined.signal);
    await joined.update(`${id} again`);
    await pause(millis(random, 0, stage.sessionTimeoutMs / 4), joined.signal);
    await joined.release();
    await pause(millis(random, 0, stage.sessionTimeoutMs / 4), finishSignal);
  }
}

/** Joins when all faults have ended, and stays until every viewer has looked. */
async function joinAtTheEnd(stage: Stage, { name, client, finishSignal, pause }: Actor): Promise<void> {
  while (!finishSignal.aborted) await pause(stage.sessionTimeoutMs, finishSignal);
  const joined = await new Membership(client, PATH).join(name, { data: 'to stay' });
  await pause(stage.sessionTimeoutMs * 6);
  await joined.release();
}

/**
 * Makes two changes in quick succession, and waits until a view shows the second. If the view loses
 * it while it reads the first, no later event hides that.
 */
async function changeInPairs(stage: Stage, { name, client, pause }: Actor): Promise<void> {
  const group = new Membership(client, PATH);
  await using view = await group.view();
  await using joined = await group.join(name);
  for (let pair = 0; pair < PAIRS; pair++) {
    await joined.update('changing');
    await joined.update(`pair ${pair}`);
    const deadlineMs = stage.now() + 2 * stage.sessionTimeoutMs;
    while (!view.members.some(({ data }) => decodeUtf8(data) === `pair ${pair}`)) {
      view.ended.throwIfAborted();
      if (stage.now() > deadlineMs) return stage.fail('Convergence', `a view has lost the second change of pair ${pair}`);
      await pause(5);
    }
  }
}

async function watchGroup(stage: Stage, { id, client, finishSignal, pause }: Actor): Promise<void> {
  await using view = await new Membership(client, PATH).view();
  const told = new Map(view.members.map((member) => [member.id, member.changed]));
  const loop = followChanges(stage, view, told);
  while (!finishSignal.aborted) await pause(stage.sessionTimeoutMs, finishSignal);
  // By then the sessions of the processes that have died are over, and the last member has joined.
  await pause(stage.sessionTimeoutMs * 2);
  await client.sync();
  await pause(1);
  const seen = view.members.map((member) => `${member.id} ${decodeUtf8(member.data)}`);
  if (seen.join() !== 'last to stay') stage.fail('Convergence', `${id} sees ${seen.join(', ') || 'nobody'} in the end`);
  const known = JSON.stringify([...told].sort());
  const there = JSON.stringify(view.members.map((member) => [member.id, member.changed]));
  if (known !== there) stage.fail('Changes', `${id} was told of changes to ${known}, and sees ${there}`);
  await view[Symbol.asyncDispose]();
  await loop;
}

/** Applies the changes of a view to the members that it had at first. */
async function followChanges(stage: Stage, view: GroupView, told: Map<string, number>): Promise<void> {
  for await (const change of view.changes) {
    if (change.type === 'MISSED') continue;
    const { id, changed } = change.member;
    if ((change.type === 'JOINED') === told.has(id))
      stage.fail('Changes', `${id} has ${change.type}, and was ${told.has(id) ? '' : 'not '}a member`);
    stage.seen(`member ${change.type}`);
    if (change.type === 'LEFT') told.delete(id);
    else told.set(id, changed);
  }
}
