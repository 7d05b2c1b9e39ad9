/** Describes Zab's inputs and effects for the report of a failure. */
import { formatZxid } from '@quorate/protocol';
import type { ChannelId, Effect, Input, Message, Sid } from '@quorate/zab';
import { describeMessage, describeNotification, describeRun } from './describe-message.js';

/** Returns the name of the learner at the other end of a leader's channel. */
type LearnerName = (channel: ChannelId) => string;

/** Describes an input. Returns undefined for votes, heartbeats and timers unless `all` is true. */
export function describeInput(input: Input, all: boolean, nameOf: LearnerName): string | undefined {
  switch (input.type) {
    case 'start':
      return 'starts';
    case 'notification':
      return all ? `<- S${input.from} ${describeNotification(input.from, input.notification)}` : undefined;
    case 'learnerOpened':
      return `<- S${input.from} opens learner channel ${input.channel}`;
    case 'learnerMessage':
      return isHidden(input.message, all) ? undefined : `<- ${nameOf(input.channel)} ${describeMessage(input.message)}`;
    case 'learnerClosed':
      return `<- ${nameOf(input.channel)} closed`;
    case 'leaderMessage':
      return isHidden(input.message, all) ? undefined : `<- leader ${describeMessage(input.message)}`;
    case 'leaderProgress':
      return all ? '<- leader, a part of a message' : undefined;
    case 'leaderClosed':
      return '<- leader closed';
    case 'completed':
      return `disk: ${input.count} completed`;
    case 'timer':
      return all || input.name === 'init' ? `timer ${input.name}` : undefined;
    case 'propose':
      return `proposes ${input.payloads.length}`;
    case 'request':
      return `forwards a request of ${input.payload.length} bytes`;
    case 'revalidate':
      return 'asks to revalidate';
    case 'answerRevalidate':
      return `answers the revalidation of S${input.to}`;
    case 'heartbeat':
      return all ? `heartbeat ${input.round}` : undefined;
    case 'sync':
      return `sync ${input.tag}`;
    case 'renew':
      return "wants its leader's whole state";
    case 'room':
      return `room for ${nameOf(input.channel)}`;
    case 'snapshotRead':
      return `snapshot at ${formatZxid(input.zxid)} for ${nameOf(input.channel)}: ${input.bytes.length} bytes${input.last ? ', the last' : ''}`;
    case 'logRead':
      return `log for ${nameOf(input.channel)}: ${input.runs?.map((run) => describeRun(run)).join(' ') ?? (input.isUnreadable === true ? 'unreadable' : 'not there')}`;
    case 'paused':
      return 'has paused';
    case 'handOver':
      return `is asked to hand over to ${input.to === undefined ? 'any follower' : `S${input.to}`}`;
    case 'logOutdated':
      return `the log is outdated up to ${formatZxid(input.zxid)}`;
    case 'logGrown':
      return 'may trim its log in memory';
    case 'snapshotStalled':
      return 'its snapshot makes no progress';
    case 'snapshotSaved':
      return `disk: own snapshot ${formatZxid(input.zxid)} saved`;
  }
}

/** Describes an effect. Returns undefined for votes, heartbeats and timers unless `all` is true. */
export function describeEffect(sid: Sid, effect: Effect, all: boolean, nameOf: LearnerName): string | undefined {
  switch (effect.type) {
    case 'notify':
      return all ? `-> S${effect.to} ${describeNotification(sid, effect.notification)}` : undefined;
    case 'setConfigs':
      return `knows the voters ${effect.configs.map(({ voters }) => voters.join(',')).join(' and ')}`;
    case 'openToLeader':
      return `opens channel ${effect.channel} to leader S${effect.to}`;
    case 'sendToLeader':
      return isHidden(effect.message, all) ? undefined : `-> leader ${describeMessage(effect.message)}`;
    case 'closeToLeader':
      return `closes channel ${effect.channel} to its leader${because(effect.reason)}`;
    case 'sendToLearner':
      return isHidden(effect.message, all) ? undefined : `-> ${nameOf(effect.channel)} ${describeMessage(effect.message)}`;
    case 'closeToLearner':
      return `closes the channel of ${nameOf(effect.channel)}${because(effect.reason)}`;
    case 'append':
      return `disk! append ${describeRun(effect.run)}`;
    case 'truncate':
      return `disk! truncate to ${formatZxid(effect.zxid)}`;
    case 'saveAcceptedEpoch':
      return `disk! acceptedEpoch ${effect.epoch}`;
    case 'saveCurrentEpoch':
      return `disk! currentEpoch ${effect.epoch}`;
    case 'installSnapshot':
      return `disk! install snapshot ${formatZxid(effect.snapshot.zxid)}`;
    case 'setTimer':
    case 'cancelTimer':
      return all ? `${effect.type} ${effect.name}` : undefined;
    case 'deliver':
      return `delivers ${describeRun(effect.run)}`;
    case 'restore':
      return `restores ${formatZxid(effect.snapshot.zxid)}`;
    case 'status': {
      const { state, leader, epoch, serving, votes } = effect.status;
      const whom = leader === undefined ? '' : ` (leader S${leader})`;
      return `is ${state}${whom} epoch ${epoch}${serving ? ', serving' : ''}${votes ? '' : ', without a vote'}`;
    }
    case 'request':
      return `request from S${effect.from}`;
    case 'revalidate':
      return `revalidation with S${effect.from}`;
    case 'heartbeat':
    case 'heartbeatReceived':
      return all ? effect.type : undefined;
    case 'synced':
      return `synced ${effect.tag}`;
    case 'mend':
      return `disk! mended by ${effect.runs.map((run) => describeRun(run)).join(' ') || 'nothing'}`;
    case 'saveMark':
      return effect.mark === undefined ? 'disk! no mark' : 'disk! mark';
    case 'awaitRoom':
      return all ? `awaits room for ${nameOf(effect.channel)}` : undefined;
    case 'readSnapshot':
      return `reads a snapshot for ${nameOf(effect.channel)}`;
    case 'readLog':
      return `reads the log above ${formatZxid(effect.after)} for ${nameOf(effect.channel)}`;
  }
}

function isHidden(message: Message, all: boolean): boolean {
  return !all && message.type === 'PING';
}

function because(reason: string | undefined): string {
  return reason === undefined ? '' : `: ${reason}`;
}
