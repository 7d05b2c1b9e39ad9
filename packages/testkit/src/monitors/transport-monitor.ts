/**
 * Stands between the transports of one run and those who use them: servers, or a test. It records
 * everything that is sent, and checks every callback against that record.
 */
import { handOutTo } from '@quorate/protocol/internal';
import type { Channel, ChannelHandler, Message, Notification, Sid, Transport, TransportHandler } from '@quorate/zab';
import { difference, isEqual, show } from '../check/difference.js';
import { End, type TestedServer } from './channel-end.js';
import type { Finding } from './contract-error.js';
import { explainArrival, explainChange, explainClose, payloadBytesOf } from './diagnosis.js';
import { NO_EARLY_CALLBACK, nameRule, ONE_CALLBACK, RULES } from './rules.js';

/** A call to a transport, or a callback from it. */
export interface TrafficEvent {
  readonly sid: Sid;
  readonly what: string | Message | Notification;
  readonly channel?: number | undefined;
  readonly to?: Sid;
  readonly from?: Sid;
  /** For an arrival, the object that was sent. */
  readonly original?: Message | Notification | undefined;
}

export interface SentNotification {
  readonly from: TestedServer;
  readonly to: Sid;
  readonly notification: Notification;
  hasArrived: boolean;
}

interface MonitorOptions {
  /** Receives the first violation. The later it is explained, the more traffic is known. */
  readonly report: (explain: () => Finding) => void;
  /** Receives the events up to that violation. */
  readonly log?: (event: TrafficEvent) => void;
  /** True if notifications must keep their `configs`. */
  readonly reconfigures?: boolean | undefined;
}

const MESSAGE_RULES = [RULES.noLoss, RULES.once, RULES.inOrder, RULES.unchanged, RULES.ownChannel, RULES.rightPeer, RULES.noSilence];

export class TransportMonitor {
  readonly ends: End[] = [];
  /** False if a fault may close channels, or let an old notification arrive late. */
  isCalm = true;
  /** True to cut the servers off from their channels, so that a test can use those. */
  isTakenOver = false;
  /** The number of times that a message, or a part of one, has arrived. */
  progress = 0;
  readonly #options: MonitorOptions;
  readonly #notifications: SentNotification[] = [];
  #opened = 0;
  #hasFailed = false;
  #hasDeliveredInCalm = false;
  /** The method of a transport that the monitor is calling now. */
  #method: string | undefined;
  /** The last arrival with a payload. A transport that reuses a buffer overwrites it next. */
  #lastPayload: [End, at: number] | undefined;

  constructor(options: MonitorOptions) {
    this.#options = options;
  }

  /** The rules that no traffic has put to the test. */
  get unreached(): string[] {
    const hasClosed = this.ends.some(({ closedBy, peer }) => closedBy === 'close()' && peer?.closedBy === 'onClose');
    return [
      ...(this.ends.some(({ received }) => received.length > 1) ? [] : MESSAGE_RULES),
      ...(this.#hasDeliveredInCalm ? [] : [RULES.staysOpen]),
      ...(hasClosed ? [] : [RULES.closeReported, RULES.quietAfterClose]),
    ].map(nameRule);
  }

  /** Returns the transport as a server is to use it. */
  watch(sid: Sid, transport: Transport): Transport {
    return this.viewOf({ sid, transport, isStopped: false });
  }

  viewOf(server: TestedServer): Transport {
    const { transport } = server;
    return {
      payloadBytesMax: transport.payloadBytesMax,
      start: (handler) => this.startServer(server, handler),
      notify: (to, notification) => void this.sendNotification(server, to, notification),
      open: (to, handler) => this.#channelOf(this.isTakenOver ? new End(server, to) : this.openEnd(server, to, handler)),
      setConfigs: (configs) => transport.setConfigs?.(configs),
      stop: () => this.stop(server),
    };
  }

  #channelOf(end: End): Channel {
    return {
      send: (message) => this.#unlessTakenOver(() => this.send(end, message)),
      awaitRoom: (ready) => this.#unlessTakenOver(() => this.awaitRoom(end, () => this.#unlessTakenOver(ready))),
      close: () => this.#unlessTakenOver(() => this.close(end)),
    };
  }

  #unlessTakenOver(task: () => void): void {
    if (!this.isTakenOver) task();
  }

  /** Checks that no message has changed since it arrived. Servers keep the payloads they get. */
  finish(): void {
    for (const end of this.ends) for (const at of end.received.keys()) this.#checkStillUnchanged(end, at);
  }

  // Calls to the transports

  protected startServer(server: TestedServer, handler?: TransportHandler): void {
    this.#log({ sid: server.sid, what: 'start()' });
    server.handler = handler;
    server.transport.start({
      onNotification: (from, notification) => {
        this.#onNotification(server, from, notification);
        this.#unlessTakenOver(() => server.handler?.onNotification(from, notification));
      },
      onChannel: (from, channel) => {
        this.#admit(server, 'onChannel');
        const end = new End(server, from);
        const callbacks = this.#add(end);
        end.channel = channel;
        end.handler = server.handler?.onChannel(from, this.#channelOf(end));
        return callbacks;
      },
    });
  }

  stop(server: TestedServer): void {
    if (server.isStopped) return;
    server.isStopped = true;
    for (const end of this.ends) if (end.server === server) end.closedBy ??= 'stop()';
    this.#log({ sid: server.sid, what: 'stop()' });
    server.transport.stop();
  }

  protected openEnd(server: TestedServer, to: Sid, handler?: ChannelHandler): End {
    const end = new End(server, to, ++this.#opened);
    end.handler = handler;
    end.channel = this.#call('open', () => server.transport.open(to, this.#add(end)));
    return end;
  }

  send(end: End, message: Message): void {
    if (end.isOpen) end.sent.push(message);
    this.#log({ sid: end.server.sid, what: message, channel: end.number, to: end.to });
    this.#call('send', () => end.channel?.send(handOutTo(end.server.transport)(message)));
  }

  close(end: End): void {
    end.closedBy ??= 'close()';
    this.#log({ sid: end.server.sid, what: 'close()', channel: end.number });
    this.#call('close', () => end.channel?.close());
  }

  awaitRoom(end: End, ready?: () => void): void {
    let calls = 0;
    end.waiters++;
    const callback = (): void => {
      end.waiters--;
      this.#log({ sid: end.server.sid, what: 'has room', channel: end.number });
      if (++calls > 1) this.#report(ONE_CALLBACK, `awaitRoom called back twice, ${end.route}`);
      else if (this.#admit(end.server, 'the callback of awaitRoom', end)) ready?.();
    };
    this.#call('awaitRoom', () => end.channel?.awaitRoom(callback));
  }

  protected sendNotification(from: TestedServer, to: Sid, notification: Notification): SentNotification {
    const sent = { from, to, notification, hasArrived: false };
    this.#notifications.push(sent);
    this.#log({ sid: from.sid, what: notification, to });
    this.#call('notify', () => from.transport.notify(to, notification));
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

  // Callbacks from the transports

  #add(end: End): ChannelHandler {
    this.ends.push(end);
    return { onMessage: (message) => this.#onMessage(end, message), onProgress: () => this.progress++, onClose: () => this.#onClose(end) };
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
    this.progress++;
    if (this.#hasFailed) end.received.push(message);
    else this.#checkMessage(end, message);
    if (end.isOpen) this.#unlessTakenOver(() => end.handler?.onMessage?.(message));
  }

  #checkMessage(end: End, message: Message): void {
    if (this.#lastPayload !== undefined) this.#checkStillUnchanged(...this.#lastPayload);
    const at = end.received.length;
    const isExpected = end.receive(message, this.ends);
    const original = isExpected ? end.peer?.sent[at] : this.ends.flatMap(({ sent }) => sent).findLast((sent) => isEqual(message, sent));
    this.#log({ sid: end.server.sid, what: message, channel: end.number, from: end.to, original });
    if (!this.#admit(end.server, `a message (${message?.type})`, end)) return;
    if (!isExpected) return this.#reportLazily(() => explainArrival(end, at, this.ends));
    this.#hasDeliveredInCalm ||= this.isCalm;
    this.#lastPayload = payloadBytesOf(message) > 0 ? [end, at] : undefined;
  }

  #checkStillUnchanged(end: End, at: number): void {
    const finding = this.#hasFailed ? undefined : explainChange(end, at);
    if (finding !== undefined) this.#reportLazily(() => finding);
  }

  #onClose(end: End): void {
    this.#log({ sid: end.server.sid, what: 'onClose', channel: end.number });
    if (!this.#admit(end.server, 'onClose', end)) return;
    end.closedBy = 'onClose';
    const mayClose = !this.isCalm || end.mayClose || end.number === 0 || end.peer?.isOpen === false;
    if (!mayClose && !this.ends.some((other) => !other.isOpen && other.closedBy !== 'onClose' && other.fits(end)))
      this.#report(RULES.staysOpen, explainClose(end));
    this.#unlessTakenOver(() => end.handler?.onClose?.());
  }

  #onNotification(server: TestedServer, from: Sid, notification: Notification): void {
    const route = `server ${show(from)} → ${server.sid}`;
    const compared = (given: Notification): object => (this.#options.reconfigures ? given : { ...given, configs: undefined });
    const isArrival = (sent: SentNotification): boolean => isEqual(compared(notification), compared(sent.notification));
    const onRoute = this.#notifications.filter((sent) => sent.from.sid === from && sent.to === server.sid);
    const newest = onRoute.findLastIndex(({ hasArrived }) => hasArrived);
    // A server repeats its notifications, so the first equal one that keeps the order counts.
    const equal = onRoute.slice(Math.max(0, newest)).find(isArrival) ?? onRoute.findLast(isArrival);
    const sent = equal ?? this.#notifications.findLast(isArrival) ?? mostAlike(onRoute, notification);
    this.#log({ sid: server.sid, what: notification, from, original: sent?.notification });
    if (!this.#admit(server, 'onNotification')) return;
    if (sent === undefined) return this.#report(RULES.rightPeer, `${show(notification)} arrived, but was never sent, ${route}`);
    const at = onRoute.indexOf(sent);
    if (at === -1) return this.#report(RULES.rightPeer, `a notification of server ${sent.from.sid} → ${sent.to} arrived as ${route}`);
    const different = difference(compared(notification), compared(sent.notification));
    if (different !== undefined) return this.#report(RULES.unchanged, `notification ${at + 1} was changed: ${different}, ${route}`);
    if (newest > at && this.isCalm)
      return this.#report(RULES.inOrder, `notification ${at + 1} arrived after notification ${newest + 1}, ${route}`);
    sent.hasArrived = true;
  }

  #log(event: TrafficEvent): void {
    if (!this.#hasFailed) this.#options.log?.(event);
  }

  #report(rule: string, detail: string): void {
    this.#reportLazily(() => ({ rule, detail }));
  }

  #reportLazily(explain: () => Finding): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.#options.report(explain);
  }
}

function mostAlike(sent: readonly SentNotification[], arrived: Notification): SentNotification | undefined {
  return sent.findLast(({ notification }) => notification.electionEpoch === arrived?.electionEpoch) ?? sent.at(-1);
}
