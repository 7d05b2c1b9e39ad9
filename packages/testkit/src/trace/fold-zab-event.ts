/** Adds inputs and effects to the trace hash: the type, and the fields that vary between runs. */

import type { Effect, Input, Message } from '@quorate/zab';
import { checksumOf, type TraceHash } from './trace-hash.js';

export function foldInput(hash: TraceHash, input: Input): void {
  switch (input.type) {
    case 'start':
      return hash.foldEvent(1);
    case 'notification':
      return hash.foldEvent(2, input.from, input.notification.electionEpoch, input.notification.vote.leader, input.notification.vote.zxid);
    case 'learnerOpened':
      return hash.foldEvent(3, input.from * 65536 + input.channel);
    case 'learnerMessage':
      hash.foldEvent(4, input.channel);
      return foldMessage(hash, input.message);
    case 'learnerClosed':
      return hash.foldEvent(5, input.channel);
    case 'leaderMessage':
      hash.foldEvent(6);
      return foldMessage(hash, input.message);
    case 'leaderProgress':
      return hash.foldEvent(6, input.channel);
    case 'leaderClosed':
      return hash.foldEvent(7, input.channel);
    case 'completed':
      return hash.foldEvent(8, input.count);
    case 'timer':
      return hash.foldEvent(9, input.name.charCodeAt(0));
    case 'propose':
      hash.foldEvent(10);
      for (const payload of input.payloads) hash.fold(checksumOf(payload));
      return;
    case 'request':
    case 'revalidate':
      return hash.foldEvent(11, checksumOf(input.payload));
    case 'answerRevalidate':
      return hash.foldEvent(12, input.to);
    case 'heartbeat':
      return hash.foldEvent(13, input.round);
    case 'sync':
      return hash.foldEvent(14, input.tag);
    case 'room':
      return hash.foldEvent(15, input.channel);
    case 'snapshotRead':
      return hash.foldEvent(16, input.zxid, checksumOf(input.bytes));
    case 'logRead':
      return hash.foldEvent(17, input.channel, input.runs?.length ?? -1);
    case 'snapshotSaved':
      return hash.foldEvent(18, input.zxid);
    case 'logGrown':
      return hash.foldEvent(24);
    case 'snapshotStalled':
      return hash.foldEvent(23);
    case 'logOutdated':
      return hash.foldEvent(22, input.zxid);
    case 'paused':
      return hash.foldEvent(19);
    case 'handOver':
      return hash.foldEvent(20, input.to ?? 0);
    case 'renew':
      return hash.foldEvent(21);
  }
}

export function foldEffect(hash: TraceHash, effect: Effect): void {
  switch (effect.type) {
    case 'notify':
      return hash.foldEvent(33, effect.to, effect.notification.vote.zxid);
    case 'setConfigs':
      return hash.foldEvent(58, ...effect.configs.map(({ version }) => version));
    case 'openToLeader':
      return hash.foldEvent(34, effect.to);
    case 'sendToLeader':
      hash.foldEvent(35);
      return foldMessage(hash, effect.message);
    case 'closeToLeader':
      return hash.foldEvent(36, effect.channel);
    case 'sendToLearner':
      hash.foldEvent(37, effect.channel);
      return foldMessage(hash, effect.message);
    case 'closeToLearner':
      return hash.foldEvent(38, effect.channel);
    case 'append':
      return hash.foldEvent(39, effect.run.zxid, effect.run.payloads.length);
    case 'truncate':
      return hash.foldEvent(40, effect.zxid);
    case 'saveAcceptedEpoch':
    case 'saveCurrentEpoch':
      return hash.foldEvent(effect.type === 'saveAcceptedEpoch' ? 41 : 42, effect.epoch);
    case 'installSnapshot':
      return hash.foldEvent(43, effect.snapshot.zxid);
    case 'setTimer':
      return hash.foldEvent(44, effect.ms * 64);
    case 'cancelTimer':
      return hash.foldEvent(45);
    case 'deliver':
      return hash.foldEvent(46, effect.run.zxid, effect.run.payloads.length);
    case 'restore':
      return hash.foldEvent(47, effect.snapshot.zxid);
    case 'status':
      return hash.foldEvent(48, effect.status.epoch, (effect.status.leader ?? 0) * 2 + (effect.status.serving ? 1 : 0));
    case 'request':
    case 'revalidate':
    case 'heartbeatReceived':
      return hash.foldEvent(49, effect.from, checksumOf(effect.payload));
    case 'heartbeat':
      return hash.foldEvent(50, effect.round);
    case 'synced':
      return hash.foldEvent(51, effect.tag);
    case 'awaitRoom':
    case 'readSnapshot':
      return hash.foldEvent(effect.type === 'awaitRoom' ? 52 : 53, effect.channel);
    case 'readLog':
      return hash.foldEvent(54, effect.after);
    case 'mend':
      return hash.foldEvent(57, effect.runs.length);
    case 'saveMark':
      return hash.foldEvent(effect.mark === undefined ? 55 : 56);
  }
}

function foldMessage(hash: TraceHash, message: Message): void {
  switch (message.type) {
    case 'FOLLOWERINFO':
      return hash.foldEvent(65, message.acceptedEpoch);
    case 'OBSERVERINFO':
      return hash.foldEvent(81, message.acceptedEpoch);
    case 'INFORM':
      return hash.foldEvent(82, message.run.zxid, message.run.payloads.length);
    case 'LEADERINFO':
      return hash.foldEvent(66, message.epoch);
    case 'ACKEPOCH':
      return hash.foldEvent(67, message.currentEpoch + 1, message.lastZxid);
    case 'DIFF':
      return hash.foldEvent(68);
    case 'TRUNC':
      return hash.foldEvent(69, message.zxid);
    case 'SNAP':
      return hash.foldEvent(70, message.zxid);
    case 'PIECE':
      return hash.foldEvent(83, checksumOf(message.bytes));
    case 'HANDOVER':
      return hash.foldEvent(84, message.leader);
    case 'PROPOSAL':
      return hash.foldEvent(71, message.run.zxid, message.run.payloads.length);
    case 'ACK':
      return hash.foldEvent(72, message.zxid);
    case 'COMMIT':
      return hash.foldEvent(73, message.zxid);
    case 'NEWLEADER':
      return hash.foldEvent(74, message.epoch);
    case 'UPTODATE':
      return hash.foldEvent(75);
    case 'PING':
      return hash.foldEvent(76, message.round, checksumOf(message.payload));
    case 'REQUEST':
    case 'REVALIDATE':
      return hash.foldEvent(77, checksumOf(message.payload));
    case 'SYNC':
      return hash.foldEvent(78, message.tag);
    case 'MEND':
      return hash.foldEvent(85, message.after, message.before);
    case 'FOUND':
      return hash.foldEvent(86, message.runs.length, message.end + 1);
  }
}
