/**
 * Gives one peer random inputs. The other servers say what no simulated server says: they pose as
 * Apache's, vote for anyone, and break the order of messages. Nothing judges the answers, so these
 * runs are of use only in a comparison. They read nothing of the peer but its effects and status.
 */
import { SeededRandom } from '@quorate/ports';
import { epochOf, makeZxid, type Zxid } from '@quorate/protocol';
import { DEFAULT_LIMITS, type Effect, type Input, type Message, type Notification, Peer, type Sid, type TimerName } from '@quorate/zab';
import { between, chance, pick } from '../../../packages/testkit/src/world/random-streams.ts';
import type { Campaign } from '../explore/campaign.ts';

const PEERS_OF_A_SEED = 10;
const ACTIONS_OF_A_PEER = 200;
const SID = 2;
const BYTES = Uint8Array.of(1);
const WRITES = ['append', 'truncate', 'saveAcceptedEpoch', 'saveCurrentEpoch', 'installSnapshot', 'mend', 'saveMark'];

export const RANDOM_INPUTS: Campaign = {
  name: 'random-inputs',
  check: 'same-behavior',
  play(seed) {
    const random = new SeededRandom(seed);
    for (let i = 0; i < PEERS_OF_A_SEED; i++) new RandomInputs(random).play();
    return undefined;
  },
};

class RandomInputs {
  readonly #random: SeededRandom;
  readonly #peer: Peer;
  readonly #others: readonly Sid[];
  readonly #apaches: readonly Sid[];
  readonly #timers = new Set<TimerName>();
  #pendingWrites = 0;
  #leaderChannel = 0;
  #learnerChannel = 0;
  /** The inputs that correct servers would cause next, so that a run reaches every stage. */
  #expected: Input[] = [];
  #epoch = 1;
  #lastZxid = makeZxid(1, 2);
  /** The last notification, in either direction. Repeating it forms quorums. */
  #said: Notification = { state: 'LOOKING', electionEpoch: 1, vote: { leader: SID, zxid: this.#lastZxid, peerEpoch: 1 } };

  constructor(random: SeededRandom) {
    this.#random = random;
    const sids = [1, 2, 3, 4, 5].slice(0, pick(random, [3, 3, 4, 5]));
    const observers = chance(random, 200) ? [pick(random, sids)] : [];
    const voters = sids.filter((sid) => !observers.includes(sid));
    const apachePermille = pick(random, [0, 0, 500, 1000]);
    this.#others = sids.filter((sid) => sid !== SID);
    this.#apaches = this.#others.filter(() => chance(random, apachePermille));
    const history = { acceptedEpoch: 1, currentEpoch: 1, runs: [{ zxid: makeZxid(1, 1), payloads: [BYTES, BYTES] }] };
    const marked = { ...history, snapshot: undefined, mark: { ensembleId: 'ours' } };
    const empty = { acceptedEpoch: 0, currentEpoch: 0, runs: [], snapshot: undefined, mark: undefined };
    this.#peer = Peer.recover({
      sid: SID,
      config: { version: 0, voters, observers, neverLead: chance(random, 150) ? [pick(random, voters)] : [] },
      timing: { tickTimeMs: pick(random, [100, 2_000]), initLimit: 4, syncLimit: pick(random, [2, 5]) },
      limits: DEFAULT_LIMITS,
      image: chance(random, 700) ? marked : pick(random, [empty, empty, { ...marked, damage: 'unreadable' }]),
      founding: chance(random, 500) ? { id: 'founder' } : undefined,
    });
  }

  play(): void {
    const random = this.#random;
    const actions = [
      () => this.#goOn(),
      () => this.#completeWrite(),
      () => this.#fireTimer(),
      () => this.#notify(),
      () => this.#openLearner(),
      () => this.#step(this.#anyInput()),
    ];
    this.#step({ type: 'start' });
    let weighted = actions;
    for (let i = 0; i < ACTIONS_OF_A_PEER; i++) {
      // Changing weights give times of silence, of a hanging disk, and of peace.
      if (chance(random, 40))
        weighted = [...actions, ...actions.slice(0, 4).flatMap((each) => Array.from({ length: pick(random, [0, 8, 30]) }, () => each))];
      pick(random, weighted)();
    }
  }

  #goOn(): void {
    const input = this.#expected.shift();
    if (input !== undefined) this.#step(input);
  }

  #completeWrite(): void {
    if (this.#pendingWrites === 0) return;
    this.#pendingWrites--;
    this.#step({ type: 'completed', count: 1 });
  }

  #fireTimer(): void {
    if (this.#timers.size === 0) return;
    const name = pick(this.#random, [...this.#timers]);
    this.#timers.delete(name);
    this.#step({ type: 'timer', name });
  }

  #notify(): void {
    const random = this.#random;
    const from = pick(random, this.#others);
    const leader = pick(random, [from, SID, ...this.#others]);
    const peerEpoch = pick(random, [-1, 0, this.#epoch, this.#epoch, this.#epoch + 1]);
    const vote = chance(random, 600) ? this.#said.vote : { leader, peerEpoch, zxid: peerEpoch < 0 ? (-1 as Zxid) : this.#anyZxid() };
    const decided = vote.leader === from ? 'LEADING' : 'FOLLOWING';
    const state = chance(random, 600) ? 'LOOKING' : pick(random, [decided, decided, decided, 'OBSERVING'] as const);
    const round = this.#said.electionEpoch;
    this.#said = { state, vote, electionEpoch: chance(random, 800) ? round : pick(random, [1, round + 1]) };
    this.#step({ type: 'notification', from, notification: { ...this.#said, ...this.#makerOf(from) } });
  }

  #openLearner(): void {
    const from = pick(this.#random, this.#others);
    const channel = ++this.#learnerChannel;
    const type = chance(this.#random, 850) ? 'FOLLOWERINFO' : 'OBSERVERINFO';
    this.#step({ type: 'learnerOpened', from, channel });
    const message = { type, acceptedEpoch: this.#epoch, ensembleId: this.#anyEnsemble(), ...this.#makerOf(from) } as const;
    this.#expected.push({ type: 'learnerMessage', channel, message });
  }

  #anyInput(): Input {
    const channel = this.#leaderChannel;
    if (chance(this.#random, 500)) return { type: 'leaderMessage', channel, message: this.#anyMessage() };
    return pick<Input>(this.#random, [
      { type: 'leaderClosed', channel },
      { type: 'leaderProgress', channel },
      { type: 'learnerClosed', channel: this.#learnerChannel },
      { type: 'learnerMessage', channel: this.#learnerChannel, message: this.#anyMessage() },
      { type: pick(this.#random, ['request', 'revalidate'] as const), payload: BYTES },
      { type: 'answerRevalidate', to: 1, payload: BYTES },
      { type: 'heartbeat', round: 1, payload: BYTES },
      { type: 'sync', tag: 1 },
      { type: 'renew' },
      { type: 'handOver', to: undefined },
    ]);
  }

  #anyMessage(): Message {
    const random = this.#random;
    const zxid = this.#anyZxid();
    const epoch = this.#epoch + between(random, 0, 1);
    const run = { zxid: (zxid + 1) as Zxid, payloads: chance(random, 850) ? [BYTES] : [] };
    return pick<Message>(random, [
      { type: 'LEADERINFO', epoch, ensembleId: this.#anyEnsemble() },
      { type: 'NEWLEADER', epoch },
      { type: pick(random, ['DIFF', 'UPTODATE'] as const) },
      { type: pick(random, ['TRUNC', 'SNAP', 'ACK', 'COMMIT'] as const), zxid },
      { type: 'PIECE', bytes: BYTES, last: chance(random, 500) },
      { type: 'PROPOSAL', run },
      { type: 'INFORM', run },
      { type: 'SYNC', tag: 1 },
      { type: 'HANDOVER', leader: between(random, 1, 4) },
    ]);
  }

  #anyZxid(): Zxid {
    const epoch = pick(this.#random, [0, epochOf(this.#lastZxid), this.#epoch, this.#epoch + 1]);
    return chance(this.#random, 500) ? this.#lastZxid : makeZxid(epoch, between(this.#random, 0, 2));
  }

  #anyEnsemble(): string {
    return chance(this.#random, 900) ? 'ours' : pick(this.#random, ['', 'theirs']);
  }

  #makerOf(sid: Sid): { readonly isApache?: true } {
    return this.#apaches.includes(sid) ? { isApache: true } : {};
  }

  #step(input: Input): void {
    this.#peer.step(input);
    for (const effect of this.#peer.effects.splice(0)) this.#note(effect);
  }

  #note(effect: Effect): void {
    if (WRITES.includes(effect.type)) this.#pendingWrites++;
    if (effect.type === 'setTimer') this.#timers.add(effect.name);
    if (effect.type === 'cancelTimer') this.#timers.delete(effect.name);
    if (effect.type === 'notify') this.#said = effect.notification;
    if (effect.type === 'saveAcceptedEpoch') this.#epoch = effect.epoch;
    if (effect.type === 'append') this.#lastZxid = effect.run.zxid;
    if (effect.type === 'openToLeader') this.#leaderChannel = effect.channel;
    if (effect.type === 'closeToLeader') this.#expected = [];
    if (effect.type === 'sendToLeader')
      for (const message of this.#leaderAnswers(effect.message))
        this.#expected.push({ type: 'leaderMessage', channel: effect.channel, message });
    if (effect.type === 'sendToLearner')
      for (const message of learnerAnswers(effect.message))
        this.#expected.push({ type: 'learnerMessage', channel: effect.channel, message });
  }

  #leaderAnswers(message: Message): Message[] {
    const epoch = this.#epoch;
    if (message.type === 'FOLLOWERINFO' || message.type === 'OBSERVERINFO')
      return [{ type: 'LEADERINFO', epoch: epoch + 1, ensembleId: 'ours', ...this.#makerOf(this.#peer.status.leader ?? SID) }];
    if (message.type === 'ACKEPOCH') return [...this.#anyPlan(), { type: 'NEWLEADER', epoch }];
    if (message.type === 'MEND') return [{ ...message, type: 'FOUND', runs: [], more: false, end: this.#anyZxid() }];
    if (message.type === 'SYNC') return [message];
    if (message.type !== 'ACK') return [];
    const members = Uint8Array.from([SID, ...this.#others].filter(() => chance(this.#random, 800)));
    return [
      message.zxid === makeZxid(epoch, 0) ? { type: 'UPTODATE' } : { type: 'COMMIT', zxid: message.zxid },
      { type: 'PING', round: 1, payload: members },
      { type: this.#peer.status.votes ? 'PROPOSAL' : 'INFORM', run: { zxid: (message.zxid + 1) as Zxid, payloads: [BYTES] } },
    ];
  }

  #anyPlan(): Message[] {
    const type = pick(this.#random, ['DIFF', 'DIFF', 'TRUNC', 'SNAP'] as const);
    if (type === 'DIFF') return [{ type }];
    const plan = { type, zxid: this.#anyZxid() };
    return type === 'TRUNC' ? [plan] : [plan, { type: 'PIECE', bytes: BYTES, last: true }];
  }
}

function learnerAnswers(message: Message): Message[] {
  if (message.type === 'LEADERINFO') return [{ type: 'ACKEPOCH', currentEpoch: 0, lastZxid: makeZxid(0, 0) }];
  if (message.type === 'NEWLEADER') return [{ type: 'ACK', zxid: makeZxid(message.epoch, 0) }];
  return message.type === 'PING' ? [message] : [];
}
