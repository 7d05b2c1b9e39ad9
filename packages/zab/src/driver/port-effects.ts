/** Performs the effects on the storage, the transport and the clock, and queues their results. */
import { asError } from '@quorate/ports/internal';
import { unreachable, type Zxid } from '@quorate/protocol/internal';
import type { Effect, Input } from '../io.js';
import type { Run } from '../log.js';
import { ANSWER_BYTES_MAX } from '../mending/answering.js';
import type { Storage } from '../storage.js';
import { Channels } from './channels.js';
import { fatalErrors } from './fatal-errors.js';
import type { ReplicaOptions } from './replica-options.js';
import { Timers } from './timers.js';
import type { Turns } from './turns.js';
import { UnreadableLogError } from './unreadable-log.js';

/** The size of one read from the stored log for a learner. Each may wait for a slow disk. */
const LOG_READ_BYTES = 1024 * 1024;

type ForApplication =
  'deliver' | 'restore' | 'status' | 'request' | 'revalidate' | 'heartbeat' | 'heartbeatReceived' | 'synced' | 'readSnapshot';

export class PortEffects {
  readonly channels: Channels;
  readonly timers: Timers;
  readonly #options: ReplicaOptions;
  readonly #storage: Storage;
  readonly #turns: Turns;
  readonly #fail: (error: Error) => void;

  constructor(options: ReplicaOptions, storage: Storage, turns: Turns, fail: (error: Error) => void) {
    const enqueue = (input: Input): void => turns.enqueue(input);
    this.timers = new Timers(options.clock, enqueue, () => turns.peer?.state.lane.length !== 0);
    this.channels = new Channels(options.transport, enqueue, () => turns.schedule(), options.onRejection);
    this.#options = options;
    this.#storage = storage;
    this.#turns = turns;
    this.#fail = fail;
  }

  perform(effect: Exclude<Effect, { readonly type: ForApplication }>): void {
    switch (effect.type) {
      // The effects that every txn needs come first.
      case 'append':
        return this.#storage.append(effect.run, this.#onCompleted, this.#options.isVolatile?.(effect.run));
      case 'sendToLearner':
        return this.channels.sendToLearner(effect.channel, effect.message);
      case 'sendToLeader':
        return this.channels.sendToLeader(effect.channel, effect.message);
      case 'notify':
        return this.#options.transport.notify(effect.to, effect.notification);
      case 'setConfigs':
        return this.#options.transport.setConfigs?.(effect.configs);
      case 'openToLeader':
        return this.channels.openToLeader(effect.to, effect.channel);
      case 'closeToLeader':
        return this.channels.closeToLeader(effect.channel, effect.reason);
      case 'closeToLearner':
        return this.channels.closeToLearner(effect.channel, effect.reason);
      case 'awaitRoom':
        return this.channels.awaitRoom(effect.channel);
      case 'truncate':
        return this.#storage.truncate(effect.zxid, this.#onCompleted);
      case 'saveAcceptedEpoch':
        return this.#storage.saveAcceptedEpoch(effect.epoch, this.#onCompleted);
      case 'saveCurrentEpoch':
        return this.#storage.saveCurrentEpoch(effect.epoch, this.#onCompleted);
      case 'installSnapshot':
        return this.#storage.installSnapshot(effect.snapshot, effect.runs, this.#onCompleted);
      case 'mend':
        return this.#storage.mend(effect.runs, this.#onCompleted);
      case 'saveMark':
        return this.#storage.saveMark(effect.mark, this.#onCompleted);
      case 'setTimer':
        return this.timers.set(effect.name, effect.ms);
      case 'cancelTimer':
        return this.timers.cancel(effect.name);
      case 'readLog':
        return this.#readLog(effect.channel, effect.after);
      default:
        unreachable(effect);
    }
  }

  #readLog(channel: number, after: Zxid): void {
    const isQuestion = this.#turns.peer?.state.questions.has(channel) === true;
    const done = (result: readonly Run[] | undefined | Error): void => {
      if (!(result instanceof Error)) return this.#turns.enqueue({ type: 'logRead', channel, runs: result });
      if (result instanceof UnreadableLogError)
        return this.#turns.enqueue({ type: 'logRead', channel, runs: undefined, isUnreadable: true });
      if (!isQuestion || fatalErrors.has(result)) return this.#fail(result);
      // An empty answer could pass for a proof of a loss. A closed channel proves nothing.
      this.channels.closeToLearner(channel, `this server cannot read its log to answer MEND: ${result.message}. Check its store`);
      this.#turns.enqueue({ type: 'learnerClosed', channel });
    };
    try {
      this.#storage.readLog(after, isQuestion ? ANSWER_BYTES_MAX : LOG_READ_BYTES, done);
    } catch (error) {
      if (!isQuestion) throw error;
      done(asError(error));
    }
  }

  /** Takes the result of a write. A server whose storage has failed must stop (rule 30). */
  readonly #onCompleted = (error?: Error): void => {
    if (error === undefined) this.#turns.enqueueCompletion();
    else this.#fail(error);
  };
}
