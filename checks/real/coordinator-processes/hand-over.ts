/** The leader closes, and another instance leads. The times are printed, and not judged. */
import assert from 'node:assert/strict';
import { until } from '../../harness/until.ts';
import { Fleet, PATIENT_SESSIONS, type Setting } from './fleet.ts';
import { nextRun } from './job-runs.ts';
import { nowMs } from './journal.ts';

const SIGTERM_STATUS = 143;

export async function tryHandOver(setting: Setting): Promise<void> {
  for (const isHost of [true, false]) {
    const times: number[] = [];
    while (times.length < (setting.isShort ? 1 : 5)) times.push(await handOver(setting, isHost));
    console.log(`After close() of a leader that ${isHost ? 'hosts' : 'does not host'} the server, another led in ${times.join(', ')} ms.`);
  }
  await terminateMember(setting);
}

/** The instance has no listener for SIGTERM, so `join` must close the coordinator for it. */
async function terminateMember(setting: Setting): Promise<void> {
  using fleet = new Fleet(setting);
  const { journal } = fleet;
  const instances = await fleet.start(await fleet.machines());
  await until('an instance leads', () => journal.all('leads').length > 0);
  const leader = instances.find(({ pid }) => pid === journal.lastPid('leads'));
  const signalledMs = nowMs();
  assert.equal(await leader?.end('SIGTERM'), SIGTERM_STATUS);
  assert.equal(journal.lastPid('resigns'), leader?.pid);
  await until('another instance leads', () => journal.all('leads', signalledMs).length > 0);
  assert.deepEqual(fleet.complaints(), []);
  const tookMs = Math.round((journal.all('leads', signalledMs)[0]?.atMs ?? 0) - signalledMs);
  console.log(`After SIGTERM to a leader with join and no listener, another led in ${tookMs} ms.`);
}

async function handOver(setting: Setting, isHost: boolean): Promise<number> {
  using fleet = new Fleet(setting);
  const { journal, file } = fleet;
  // The first process hosts, and the first candidate leads.
  if (!isHost) await fleet.start([file], { STANDS: 'no' });
  const [leader] = await fleet.start([file]);
  await until('the first candidate leads', () => journal.lastPid('leads') === leader?.pid);
  assert.equal(journal.lastPid('hosts') === leader?.pid, isHost);
  await fleet.start([file, file], PATIENT_SESSIONS);
  await nextRun(journal);

  await leader?.close();
  const closingMs = journal.all('closing')[0]?.atMs ?? 0;
  await until('another instance leads', () => journal.all('leads', closingMs).length > 0);
  await nextRun(journal);
  assert.equal(journal.all('leads', closingMs).length, 1, 'the move of the server has ended the next leadership');
  return Math.round((journal.all('leads', closingMs)[0]?.atMs ?? 0) - closingMs);
}
