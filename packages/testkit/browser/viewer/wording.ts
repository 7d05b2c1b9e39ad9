/** Explanations for readers who do not know Zab. */
import type { Topic } from '../../src/trace/run-record.js';

export const TOPIC_NAMES: Readonly<Record<Topic, string>> = {
  note: 'Notes',
  fault: 'Faults',
  client: 'Requests',
  role: 'Roles',
  commit: 'Commits',
  disk: 'Disks',
  message: 'Messages',
  vote: 'Votes',
  heartbeat: 'Heartbeats',
};

/** The meaning of each message between servers, in the words of its sender. */
export const MESSAGE_MEANINGS: ReadonlyMap<string, string> = new Map([
  ['PROPOSAL', 'store this write'],
  ['ACK', 'it is on my disk'],
  ['COMMIT', 'it is final'],
  ['INFORM', 'this write is final'],
  ['REQUEST', 'my client wants this'],
  ['FOLLOWERINFO', 'I want to follow you'],
  ['LEADERINFO', 'a new term begins'],
  ['ACKEPOCH', 'I accept your term'],
  ['DIFF', 'here is what you missed'],
  ['TRUNC', 'drop your later writes'],
  ['SNAP', 'take my whole state'],
  ['NEWLEADER', 'that is my whole history'],
  ['UPTODATE', 'you may serve clients'],
]);

export const PROPERTY_MEANINGS: ReadonlyMap<string, string> = new Map([
  ['QuorumDurability', 'A write was declared final before enough servers had it on disk'],
  ['AppliedDurable', 'A server used a write before it had it on its own disk'],
  ['Agreement', 'Two servers disagree about which write came next'],
  ['PrefixConsistency', 'A server skipped a write'],
  ['InitialHistoryIntegrity', 'A leader took over without a write that is final'],
  ['ElectionQuorum', 'A server accepted a leader that had too few votes'],
  ['QuorumSynchronization', 'A leader began to serve before enough servers had its history'],
]);

export function formatZxid(zxid: number): string {
  return zxid === 0 ? '–' : `0x${zxid.toString(16)}`;
}

export function formatTime(ms: number): string {
  return `${(ms / 1000).toFixed(4)} s`;
}
