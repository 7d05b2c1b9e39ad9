/**
 * Imitates the bytes of an Apache follower, from its first vote until it has a leader's history
 * (classes `FastLeaderElection` and `Learner`). It sends nothing while it reads that history.
 */
import type { Clock } from '@quorate/ports';
import { epochOf, JuteReader, JuteWriter, makeZxid, type Zxid } from '@quorate/protocol';
import type { ByteChannel, PeerStreams, Sid } from '@quorate/zab';

const [NEWLEADER, FOLLOWERINFO, ACKEPOCH] = [10, 11, 18];
const [ELECTION_PROTOCOL, LEARNER_PROTOCOL] = [-65536n, 0x10000];
const LOOKING = 0;
/** The size of a notification without a config, and of a packet without data. */
const [VOTE_BYTES, PACKET_BYTES] = [36, 20];
/** The wait for a better vote. */
const FINALIZE_MS = 200;

interface Options {
  readonly clock: Clock;
  readonly streams: PeerStreams;
  /** Its own id. It is above that of the leader, so this follower opens both connections. */
  readonly sid: Sid;
  readonly leader: Sid;
  readonly lastZxid: Zxid;
}

export class ApacheFollower {
  hasHistory = false;
  readonly #options: Options;
  readonly #election: ByteChannel;
  #isFollowing = false;

  constructor(options: Options) {
    const { streams, sid, leader, lastZxid } = options;
    this.#options = options;
    this.#election = streams.open(leader, 'ELECTION', { onBytes: (bytes) => this.#onVote(bytes), onClose() {} });
    const vote = jute(LOOKING, BigInt(sid), BigInt(lastZxid), 1n, BigInt(epochOf(lastZxid)));
    this.#election.send(jute(ELECTION_PROTOCOL, BigInt(sid), Buffer.from('apache:3888'), vote));
  }

  /** Adopts the leader's vote for itself. An empty vote has a negative epoch. */
  #onVote(bytes: Uint8Array): void {
    const vote = bytes.subarray(4, 4 + VOTE_BYTES);
    if (this.#isFollowing || new JuteReader(vote, VOTE_BYTES - 8).long() < 0n) return;
    this.#isFollowing = true;
    this.#election.send(jute(vote));
    this.#options.clock.setTimer(FINALIZE_MS, () => this.#follow());
  }

  #follow(): void {
    const { streams, sid, leader, lastZxid } = this.#options;
    const epoch = epochOf(lastZxid);
    let hasPromised = false;
    const onBytes = (bytes: Uint8Array): void => {
      if (!hasPromised) channel.send(jute(ACKEPOCH, BigInt(lastZxid), jute(epoch), -1));
      hasPromised = true;
      this.hasHistory ||= bytes.length === PACKET_BYTES && new JuteReader(bytes).int() === NEWLEADER;
    };
    const channel = streams.open(leader, 'LEARNER', { onBytes, onClose: () => (this.#isFollowing = false) });
    channel.send(jute(FOLLOWERINFO, BigInt(makeZxid(epoch, 0)), jute(BigInt(sid), LEARNER_PROTOCOL, 0n), -1));
  }
}

/** Encodes ints, longs and buffers. */
function jute(...fields: readonly (number | bigint | Uint8Array)[]): Uint8Array {
  const writer = new JuteWriter();
  for (const field of fields) {
    if (typeof field === 'number') writer.int(field);
    else if (typeof field === 'bigint') writer.long(field);
    else writer.buffer(field);
  }
  return writer.finish();
}
