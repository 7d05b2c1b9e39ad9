/**
 * The leader's end of a learner channel in ZooKeeper's wire format. An Apache follower only
 * receives the leader's history; it never takes part in broadcast.
 */
import { assert } from '@quorate/protocol';
import type { Message } from '../../messages.js';
import type { Channel, ChannelHandler } from '../../transport.js';
import type { WireFault } from '../violation.js';
import { ApacheLearner } from './apache-learner.js';
import { messageOf, type PacketHandler, PacketLink } from './packet-link.js';
import type { AcceptedStream } from './peer-streams.js';
import { type LearnerHello, leaderHello, readLearnerHello } from './zookeeper-handshake.js';
import type { QuorumPacket } from './zookeeper-packet.js';
import type { ZookeeperContext } from './zookeeper-transport.js';

/**
 * - HELLO: the leader waits for the learner's hello.
 * - WELCOME: the hello has arrived, and LEADERINFO has not been sent. MEND skips this stage.
 * - OPEN: the handshake is complete.
 */
type Stage = 'HELLO' | 'WELCOME' | 'OPEN';

export class LeaderEnd implements Channel, PacketHandler {
  readonly #context: ZookeeperContext;
  readonly #stream: AcceptedStream;
  readonly link: PacketLink;
  #stage: Stage = 'HELLO';
  #handler: ChannelHandler | undefined;
  /** The translator, if the learner is an Apache server. */
  #apache: ApacheLearner | undefined;
  readonly #cancelTimer: () => void;

  constructor(context: ZookeeperContext, stream: AcceptedStream) {
    this.#context = context;
    this.#stream = stream;
    this.link = new PacketLink(context, this, undefined);
    this.link.carry(stream);
    const timer = context.clock.setTimer(context.answerTimeoutMs, () => this.link.giveUp());
    this.#cancelTimer = () => timer.cancel();
  }

  /** @throws RangeError if a single payload does not fit in a packet. */
  send(message: Message): void {
    if (this.link.isClosed) return;
    if (this.#stage === 'OPEN') return this.#apache === undefined ? this.link.sendMessage(message) : this.#apache.send(message);
    assert(message.type === 'LEADERINFO', 'a leader begins with its epoch');
    this.#stage = 'OPEN';
    this.link.send(leaderHello(message, this.#context.sid));
  }

  awaitRoom(ready: () => void): void {
    (this.#apache ?? this.link).awaitRoom(ready);
  }

  close(): void {
    this.#cancelTimer();
    this.link.close();
  }

  onPacket(packet: QuorumPacket): void {
    if (this.#stage === 'HELLO') return this.#onHello(readLearnerHello(packet));
    // A reply to this packet would precede LEADERINFO, which must be the leader's first message.
    if (this.#stage === 'WELCOME')
      return this.link.fail({ rule: 'BAD_MESSAGE', message: 'the learner sent a packet between its hello and LEADERINFO' });
    if (this.#apache !== undefined) this.#apache.onPacket(packet);
    else this.#handler?.onMessage(messageOf(packet));
  }

  onClose(): void {
    this.#cancelTimer();
    this.#handler?.onClose();
  }

  #onHello(hello: LearnerHello): void {
    const { type, from, acceptedEpoch, ours } = hello;
    this.#cancelTimer();
    this.link.peer = from;
    const fault = this.#faultOf(hello);
    if (fault !== undefined) return this.link.fail(fault);
    if (ours === undefined && !this.#acceptApache(type)) return this.link.fail(notOurs(from));
    this.#handler = this.#context.acceptLearner(from, this);
    if (type === 'MEND') {
      this.#stage = 'OPEN';
      return;
    }
    this.#stage = 'WELCOME';
    this.#handler.onMessage({ type, acceptedEpoch, ensembleId: ours?.ensembleId ?? '', ...(ours === undefined && { isApache: true }) });
  }

  /** Sets up an Apache learner. Returns false for an observer, or if `payloads` is missing. */
  #acceptApache(type: LearnerHello['type']): boolean {
    const { payloads } = this.#context;
    if (payloads === undefined || type !== 'FOLLOWERINFO') return false;
    this.#apache = new ApacheLearner({ link: this.link, payloads, onMessage: (message) => this.#handler?.onMessage(message) });
    return true;
  }

  #faultOf({ from, ours }: LearnerHello): WireFault | undefined {
    const { sid } = this.#context;
    if (!this.#context.admits(from)) return { rule: 'WRONG_SERVER', message: `server ${from} is not a member of this ensemble` };
    if (!this.#stream.mayBe(from))
      return { rule: 'WRONG_SERVER', message: `the peer claims to be server ${from}, but its certificate is not that server's` };
    if (ours !== undefined && ours.sid !== sid)
      return { rule: 'WRONG_SERVER', message: `server ${from} dialled server ${ours.sid}, but reached server ${sid}` };
    return undefined;
  }
}

function notOurs(from: number): WireFault {
  return {
    rule: 'OTHER_VERSION',
    message: `server ${from} is Apache's, and this server cannot lead it`,
  };
}
