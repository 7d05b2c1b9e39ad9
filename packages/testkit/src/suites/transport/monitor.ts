/**
 * Stands in for the servers above the transports under test. It records everything that is sent,
 * and checks every callback against that record. So a clause only has to cause traffic.
 */
import type { Channel, ChannelHandler, Message, Notification, Sid, Transport } from '@quorate/zab';
import { difference, isEqual, show } from '../../check/difference.js';
import type { Finding } from '../contract-error.js';
import { NO_EARLY_CALLBACK, type Trial } from '../trial.js';
import { explainMismatch, nameMessage } from './diagnosis.js';
import { MessageGenerator, type OpeningType } from './message-generator.js';
import { RULES } from './rules.js';
import { type TrafficEvent, TrafficLog } from './traffic-log.js';

/** One server, from the start of its transport to its stop. */
export interface TestedServer {
  readonly sid: Sid;
  readonly transport: Transport;
  isStopped: boolean;
}

/** One end of a channel. */
export class End {
  readonly server: TestedServer;
  readonly to: Sid;
  readonly sent: Message[] = [];
  readonly received: Message[] = [];
  channel: Channel | undefined;
  /** The channel's number in failure messages; 0 until an accepted end has been paired. */
  number = 0;
  /** The other end, known once the first message has arrived. */
  peer: End | undefined;
  closedBy: 'close()' | 'onClose' | 'stop()' | undefined;
  /** True if the transport may close the channel although neither end has. */
  mayClose = false;
  onMessage: (() => void) | undefined;

  constructor(server: TestedServer, to: Sid) {
    this.server = server;
    this.to = to;
  }

  get route(): string {
    return `server ${this.server.sid} → ${this.to}, channel ${this.number}`;
  }

  /** Returns true if the two ends name each other's servers. */
  leadsTo(other: End): boolean {
    return this.to === other.server.sid && other.to === this.server.sid;
  }

  get isOpen(): boolean {
    return this.closedBy === undefined;
  }
}

export interface ChannelEnds {
  readonly learner: End;
  readonly leader: End;
}

interface SentNotification {
  readonly from: TestedServer;
  readonly to: Sid;
  readonly notification: Notification;
  hasArrived: boolean;
}

/** The part of a world that supplies the transports. */
export interface TransportSource {
  /** Creates a server's transport without starting it. It is called again for a restart. */
  transport(sid: Sid): Transport | Promise<Transport>;
  /**
   * Resolves when a started transport can be reached, for example once a broker has confirmed its
   * subscription. It is also called after `mendMedium`. If absent, a transport is ready at once.
   */
  ready?(sid: Sid, transport: Transport): void | Promise<void>;
  /** True to test `Notification.configs`, which only reconfiguration needs; false if absent. */
  readonly reconfigures?: boolean;
}

export class Monitor {
  readonly generate: MessageGenerator;
  readonly #trial: Trial;
  readonly #source: TransportSource;
  readonly #servers: TestedServer[] = [];
  readonly #traffic = new TrafficLog(() => this.#trial.now());
  readonly #ends: End[] = [];
  /** The ends that were made by `open`. */
  readonly #openers: End[] = [];
  readonly #notifications: SentNotification[] = [];
  /** The method of a transport that the monitor is calling now. */
  #method: string | undefined;

  constructor(source: TransportSource, trial: Trial) {
    this.generate = new MessageGenerator(trial.random, source.reconfigures ?? false);
    this.#source = source;
    this.#trial = trial;
    trial.toRecord = (...violation) => this.#traffic.toRecord(...violation);
    trial.onFinish(() => this.#checkStillUnchanged());
  }

  // Calls to the transports

  async start(sid: Sid): Promise<TestedServer> {
    const server: TestedServer = { sid, transport: await this.#source.transport(sid), isStopped: false };
    this.#log({ sid, what: 'start()' });
    server.transport.start({
      onNotification: (from, notification) => this.#onNotification(server, from, notification),
      onChannel: (from, channel) => {
        this.#admit(server, 'onChannel');
        const end = new End(server, from);
        end.channel = channel;
        return this.#watch(end);
      },
    });
    this.#trial.onCleanUp(() => this.stop(server));
    this.#servers.push(server);
    await this.#untilReady(server);
    return server;
  }

  /** Waits until every running transport can be reached. */
  async untilAllReady(): Promise<void> {
    for (const server of this.#servers) if (!server.isStopped) await this.#untilReady(server);
  }

  async #untilReady({ sid, transport }: TestedServer): Promise<void> {
    const ready = this.#source.ready?.(sid, transport);
    if (ready !== undefined) await this.#trial.untilSettled(ready, `the world's ready(${sid})`);
  }

  stop(server: TestedServer): void {
    if (server.isStopped) return;
    server.isStopped = true;
    for (const end of this.#ends) if (end.server === server) end.closedBy ??= 'stop()';
    this.#log({ sid: server.sid, what: 'stop()' });
    server.transport.stop();
  }

  /** Opens a channel and sends a unique first message, by which the other end is recognised. */
  open(server: TestedServer, to: Sid, type: OpeningType = 'FOLLOWERINFO'): End {
    let first = this.generate.message(type);
    while (this.#openers.some(({ sent }) => isEqual(sent[0], first))) first = this.generate.message(type);
    const end = new End(server, to);
    end.number = this.#openers.push(end);
    end.channel = this.#call('open', () => server.transport.open(to, this.#watch(end)));
    this.send(end, first);
    return end;
  }

  send(end: End, message = this.generate.message('SYNC')): void {
    if (end.isOpen) end.sent.push(message);
    this.#log({ sid: end.server.sid, what: message, channel: end.number, to: end.to });
    this.#call('send', () => end.channel?.send(message));
  }

  close(end: End): void {
    end.closedBy ??= 'close()';
    this.#log({ sid: end.server.sid, what: 'close()', channel: end.number });
    this.#call('close', () => end.channel?.close());
  }

  awaitRoom(end: End, ready?: () => void): void {
    const callback = (): void => {
      this.#log({ sid: end.server.sid, what: 'has room', channel: end.number });
      if (this.#admit(end.server, 'the callback of awaitRoom', end)) ready?.();
    };
    this.#call('awaitRoom', () => end.channel?.awaitRoom(callback));
  }

  notify(from: TestedServer, to: Sid): SentNotification {
    const sent = { from, to, notification: this.generate.notification(from.sid), hasArrived: false };
    this.#notifications.push(sent);
    this.#log({ sid: from.sid, what: sent.notification, to });
    this.#call('notify', () => from.transport.notify(to, sent.notification));
    return sent;
  }

  #call<T>(method: string, call: () => T): T {
    this.#method = method;
    try {
      return call();
    } finally {
      this.#method = undefined;
    }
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

  /** Waits until everything that these ends have sent has arrived. */
  async untilDelivered(...ends: readonly End[]): Promise<void> {
    for (const end of ends) {
      const arrived = (): number => end.peer?.received.length ?? 0;
      const explain = (): Finding => ({
        rule: end.isOpen ? RULES.noSilence : RULES.noLoss,
        detail: `${nameMessage(end.sent, arrived())} never arrived, nor anything after it, ${end.route}`,
      });
      await this.#trial.until(() => arrived() >= end.sent.length || (end.mayClose && !end.isOpen), explain);
    }
  }

  untilClosed(end: End): Promise<void> {
    const detail = `server ${end.server.sid} never got onClose, ${end.route}`;
    return this.#trial.until(
      () => !end.isOpen,
      () => ({ rule: RULES.closeReported, detail }),
    );
  }

  /** Repeats notifications until they have arrived, because a transport may drop any of them. */
  async untilNotified(...notifications: readonly SentNotification[]): Promise<void> {
    for (const sent of notifications) {
      const { from, to, notification } = sent;
      await this.#trial.until(() => {
        if (!sent.hasArrived) from.transport.notify(to, notification);
        return sent.hasArrived;
      }, `the newest notification, server ${from.sid} → ${to}`);
    }
  }

  // Callbacks from the transports

  #watch(end: End): ChannelHandler {
    this.#ends.push(end);
    return { onMessage: (message) => this.#onMessage(end, message), onClose: () => this.#onClose(end) };
  }

  /** Returns true if a callback is allowed now, and reports it otherwise. */
  #admit({ sid, isStopped }: TestedServer, callback: string, end?: End): boolean {
    const closedBy = end?.closedBy ?? (isStopped ? 'stop()' : undefined);
    if (closedBy === undefined && this.#method === undefined) return true;
    const event = `server ${sid} got ${callback}${end === undefined ? '' : ` on channel ${end.number}`}`;
    if (closedBy === undefined) this.#report(NO_EARLY_CALLBACK, `${event} during ${this.#method}()`);
    else this.#report(RULES.quietAfterClose, `${event} after ${closedBy}`);
    return false;
  }

  #onMessage(end: End, message: Message): void {
    if (end.number === 0) this.#pair(end, message);
    const { server, peer } = end;
    const expected = peer?.sent[end.received.length];
    const isExpected = expected !== undefined && isEqual(message, expected);
    const original =
      isExpected || this.#trial.hasFailed ? expected : this.#ends.flatMap(({ sent }) => sent).findLast((sent) => isEqual(message, sent));
    this.#log({ sid: server.sid, what: message, channel: end.number, from: end.to, original });
    if (!this.#admit(server, `a message (${message?.type})`, end)) return;
    if (peer !== undefined && !peer.leadsTo(end))
      this.#report(RULES.rightPeer, `${message.type} of ${peer.route} arrived at server ${server.sid} as from server ${show(end.to)}`);
    const at = end.received.push(message) - 1;
    if (isExpected) return end.onMessage?.();
    const sender = end.peer ?? { route: `server ${end.to} → ${end.server.sid}, channel ${end.number}`, sent: [] };
    this.#trial.report(() => explainMismatch(sender, end.received, at, this.#ends));
  }

  /** Finds the end that has opened an accepted channel. */
  #pair(end: End, first: Message): void {
    const waiting = this.#openers.filter(({ peer }) => peer === undefined);
    const opener = waiting.find(({ sent }) => isEqual(first, sent[0])) ?? waiting.find((other) => other.leadsTo(end));
    if (opener === undefined) return;
    end.peer = opener;
    end.number = opener.number;
    opener.peer = end;
  }

  #onClose(end: End): void {
    this.#log({ sid: end.server.sid, what: 'onClose', channel: end.number });
    if (!this.#admit(end.server, 'onClose', end)) return;
    end.closedBy = 'onClose';
    if (end.mayClose || end.number === 0 || end.peer?.isOpen === false) return;
    const arrived = end.peer?.received.length ?? 0;
    const progress = `${arrived} of its ${end.sent.length} messages had arrived, and it had received ${end.received.length} of ${end.peer?.sent.length ?? 0}`;
    this.#report(RULES.staysOpen, `server ${end.server.sid} got onClose when ${progress}, ${end.route}`);
  }

  #onNotification(server: TestedServer, from: Sid, notification: Notification): void {
    const route = `server ${show(from)} → ${server.sid}`;
    const onRoute = this.#notifications.filter((sent) => sent.from.sid === from && sent.to === server.sid);
    const sent = this.#notifications.find((sent) => sent.notification.electionEpoch === notification?.electionEpoch) ?? onRoute.at(-1);
    this.#log({ sid: server.sid, what: notification, from, original: sent?.notification });
    if (!this.#admit(server, 'onNotification')) return;
    if (sent === undefined) return this.#report(RULES.rightPeer, `${show(notification)} arrived, but was never sent, ${route}`);
    const at = onRoute.indexOf(sent);
    if (at === -1) return this.#report(RULES.rightPeer, `a notification of server ${sent.from.sid} → ${sent.to} arrived as ${route}`);
    const different = difference(notification, sent.notification);
    if (different !== undefined) return this.#report(RULES.unchanged, `notification ${at + 1} was changed: ${different}, ${route}`);
    const newest = onRoute.findLastIndex(({ hasArrived }) => hasArrived);
    if (newest > at) return this.#report(RULES.inOrder, `notification ${at + 1} arrived after notification ${newest + 1}, ${route}`);
    sent.hasArrived = true;
  }

  /** Catches a transport that reuses its receive buffer. Servers keep the payloads they receive. */
  #checkStillUnchanged(): void {
    for (const { sent, peer, route } of this.#ends) {
      for (const [at, message] of peer?.received.entries() ?? []) {
        const different = difference(message, sent[at]);
        if (different === undefined) continue;
        const detail = `${nameMessage(sent, at)} was changed after its delivery: ${different}, ${route}`;
        throw this.#trial.error({ rule: RULES.unchanged, detail });
      }
    }
  }

  #log(event: TrafficEvent): void {
    if (!this.#trial.hasFailed) this.#traffic.add(event);
  }

  #report(rule: string, detail: string): void {
    this.#trial.report(() => ({ rule, detail }));
  }
}
