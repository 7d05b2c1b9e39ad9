/** Stands in for the servers above the transports under test: it causes traffic, and waits. */
import { mediumStateOf, type Sid, type Transport } from '@quorate/zab/internal';
import { isEqual } from '../../check/difference.js';
import type { End, TestedServer } from '../../monitors/channel-end.js';
import { explainSilence, explainUnreportedClose } from '../../monitors/diagnosis.js';
import { REPEATED_NOTIFICATION, RULES } from '../../monitors/rules.js';
import { type SentNotification, TransportMonitor } from '../../monitors/transport-monitor.js';
import type { Trial } from '../trial.js';
import { MessageGenerator, type OpeningType } from './message-generator.js';
import { TrafficLog } from './traffic-log.js';

export interface ChannelEnds {
  readonly learner: End;
  readonly leader: End;
}

/** The part of a world that supplies the transports. */
export interface TransportSource {
  /** Creates a server's transport without starting it. It is called again for a restart. */
  transport(sid: Sid): Transport | Promise<Transport>;
  /**
   * Resolves when a started transport can be reached, for example once a broker has confirmed its
   * subscription. It is also called after `mendMedium`. If absent, a transport is ready at once,
   * or with `multiplexed` when the medium's `listen` has finished.
   */
  ready?(sid: Sid, transport: Transport): void | Promise<void | object>;
  /** True to test `Notification.configs`, which only reconfiguration needs; false if absent. */
  readonly reconfigures?: boolean;
}

export class Driver extends TransportMonitor {
  readonly generate: MessageGenerator;
  readonly #trial: Trial;
  readonly #source: TransportSource;
  readonly #servers: TestedServer[] = [];

  constructor(source: TransportSource, trial: Trial) {
    const traffic = new TrafficLog(() => trial.now());
    super({ report: (explain) => trial.report(explain), log: (event) => traffic.add(event), reconfigures: source.reconfigures });
    this.generate = new MessageGenerator(trial.random, source.reconfigures ?? false);
    this.#source = source;
    this.#trial = trial;
    trial.toRecord = (...violation) => traffic.toRecord(...violation);
    trial.progress = () => this.progress;
    trial.reportedError = () => {
      const errors = this.#servers.flatMap(({ transport }) => mediumStateOf(transport)?.lastError ?? []);
      return errors.find(({ cause }) => cause !== undefined) ?? errors[0];
    };
    trial.onFinish(() => this.finish());
  }

  // Calls to the transports

  async start(sid: Sid): Promise<TestedServer> {
    const server: TestedServer = { sid, transport: await this.#source.transport(sid), isStopped: false };
    this.startServer(server);
    this.#trial.onCleanUp(() => this.stop(server));
    this.#servers.push(server);
    await this.#untilReady(server);
    return server;
  }

  /** Starts a server that has just stopped. Its old transport may hold the address for a moment. */
  startAgain(sid: Sid): Promise<TestedServer> {
    return this.start(sid).catch(() => this.#trial.settle().then(() => this.start(sid)));
  }

  /** Waits until every running transport can be reached. */
  async untilAllReady(): Promise<void> {
    for (const server of this.#servers) if (!server.isStopped) await this.#untilReady(server);
  }

  async #untilReady({ sid, transport }: TestedServer): Promise<void> {
    const isListening = (): boolean => mediumStateOf(transport)?.isListening !== false;
    if (!isListening()) await this.#trial.until(isListening, `the medium's listen of server ${sid}`);
    const ready = this.#source.ready?.(sid, transport);
    if (ready !== undefined) await this.#trial.untilSettled(ready, `the world's ready(${sid})`);
  }

  /** Opens a channel and sends a unique first message, by which the other end is recognised. */
  open(server: TestedServer, to: Sid, type: OpeningType = 'FOLLOWERINFO'): End {
    let first = this.generate.message(type);
    while (this.ends.some(({ sent }) => isEqual(sent[0], first))) first = this.generate.message(type);
    const end = this.openEnd(server, to);
    this.send(end, first);
    return end;
  }

  override send(end: End, message = this.generate.message('SYNC')): void {
    super.send(end, message);
  }

  notify(from: TestedServer, to: Sid, notification = this.generate.notification(from.sid)): SentNotification {
    return this.sendNotification(from, to, notification);
  }

  // Waiting

  /** Completes the handshake of a channel that `open` has returned. */
  async accept(learner: End): Promise<ChannelEnds> {
    await this.untilDelivered(learner);
    const leader = learner.peer as End;
    this.send(leader, this.generate.message(learner.sent[0]?.type === 'MEND' ? 'FOUND' : 'LEADERINFO'));
    await this.untilDelivered(leader);
    return { learner, leader };
  }

  /** Opens a channel. After a fault, the first attempts may meet dead connections and close. */
  async connect(from: TestedServer, to: Sid): Promise<ChannelEnds> {
    for (let pauseMs = 1; ; pauseMs *= 2) {
      const learner = this.open(from, to);
      await this.untilDelivered(learner);
      if (learner.isOpen) await this.accept(learner);
      if (learner.received.length > 0) return { learner, leader: learner.peer as End };
      this.close(learner);
      const detail = `every new channel closes, although the fault is over, ${learner.route}`;
      if (pauseMs > this.#trial.timeoutMs) throw this.#trial.timeout({ rule: RULES.staysOpen, detail }, pauseMs - 1);
      await this.#trial.wait(pauseMs);
    }
  }

  /** Waits until everything that these ends have sent has arrived. */
  async untilDelivered(...ends: readonly End[]): Promise<void> {
    for (const end of ends) {
      const isExcused = (): boolean => (end.mayClose || !this.isCalm) && !end.isOpen;
      await this.#trial.until(
        () => end.isDelivered || isExcused(),
        () => explainSilence(end),
      );
    }
  }

  /** Waits for room on these ends. However much they have carried, they must have it again. */
  async untilRoom(...ends: readonly End[]): Promise<void> {
    for (const end of ends) this.awaitRoom(end);
    for (const end of ends) await this.#trial.until(() => end.waiters === 0 || !end.isOpen, `room on an empty channel, ${end.route}`);
  }

  untilClosed(end: End): Promise<void> {
    return this.#trial.until(
      () => !end.isOpen,
      () => explainUnreportedClose(end),
    );
  }

  /** Repeats notifications until they have arrived, because a transport may drop any of them. */
  async untilNotified(...notifications: readonly SentNotification[]): Promise<void> {
    for (const sent of notifications) await this.#trial.until(() => this.#repeat(sent), `the newest notification, ${routeOf(sent)}`);
  }

  /** Repeats notifications that have arrived. A leader gives each new election the same answer. */
  async untilNotifiedAgain(...notifications: readonly SentNotification[]): Promise<void> {
    await this.#trial.settle();
    for (const sent of notifications) {
      const detail = `a notification that equals the last one has not arrived, however often it was sent, ${routeOf(sent)}`;
      sent.hasArrived = false;
      await this.#trial.until(
        () => this.#repeat(sent),
        () => ({ rule: REPEATED_NOTIFICATION, detail }),
      );
    }
  }

  /** Returns true if a notification has arrived, and sends it again otherwise. */
  #repeat(sent: SentNotification): boolean {
    if (!sent.hasArrived) sent.from.transport.notify(sent.to, sent.notification);
    return sent.hasArrived;
  }
}

function routeOf({ from, to }: SentNotification): string {
  return `server ${from.sid} → ${to}`;
}
