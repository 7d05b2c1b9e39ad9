/** Explains in words how the messages that arrived differ from those that were sent. */
import type { Message } from '@quorate/zab';
import { difference, isEqual, show } from '../check/difference.js';
import type { End } from './channel-end.js';
import type { Finding } from './contract-error.js';
import { RULES } from './rules.js';

/** Explains why `end.received[at]` is not what was sent. */
export function explainArrival(end: End, at: number, all: readonly End[]): Finding {
  if (end.peer !== undefined) return explainMismatch(end.peer, end.received, at, all);
  const origins = all.filter(({ isOpener, sent }) => isOpener && isEqual(end.received[at], sent[0]));
  const origin = origins.findLast((other) => other.leadsTo(end)) ?? origins.at(-1);
  if (origin?.leadsTo(end))
    return { rule: RULES.once, detail: `${nameMessage(origin.sent, 0)} arrived twice, and opened two channels, ${origin.route}` };
  if (origin !== undefined) {
    const detail = `${origin.sent[0]?.type} of ${origin.route} arrived at server ${end.server.sid} as from server ${show(end.to)}`;
    return { rule: RULES.rightPeer, detail };
  }
  const waiting = all.findLast((other) => other.peer === undefined && other.leadsTo(end));
  const nobody = { route: `server ${end.to} → ${end.server.sid}, channel ${end.number}`, sent: [] };
  return explainMismatch(waiting ?? nobody, end.received, at, all);
}

function explainMismatch(
  { route, sent }: Pick<End, 'route' | 'sent'>,
  received: readonly Message[],
  at: number,
  all: readonly End[],
): Finding {
  const [arrived, expected] = [received[at], sent[at]];
  const isArrived = (message: Message): boolean => isEqual(message, arrived);
  const name = (index: number): string => nameMessage(sent, index);
  const finding = (rule: string, text: string): Finding => ({ rule, detail: `${text}, ${route}` });
  const changed = (): Finding => finding(RULES.unchanged, `${name(at)} was changed: ${difference(arrived, expected)}`);

  // A changed message may equal another one by chance. Its successor is then in the right place.
  if (at + 1 < sent.length && arrived?.type === expected?.type && isEqual(received[at + 1], sent[at + 1])) return changed();
  const matches = sent.flatMap((message, index) => (isArrived(message) ? [index] : []));
  const [nearest] = matches.sort((a, b) => Math.abs(a - at) - Math.abs(b - at));
  if (nearest !== undefined && nearest < at) return finding(RULES.once, `${name(nearest)} arrived twice`);
  if (nearest !== undefined) {
    return received.slice(at).some((message) => isEqual(message, expected))
      ? finding(RULES.inOrder, `${name(nearest)} arrived before ${name(at)}`)
      : { ...finding(RULES.noLoss, `${name(at)} is missing: message ${nearest + 1} arrived instead`), isTentative: true };
  }
  const origin = all.find((other) => other.sent.some(isArrived));
  if (origin !== undefined) {
    const stray = nameMessage(origin.sent, origin.sent.findIndex(isArrived));
    return { rule: RULES.ownChannel, detail: `${stray} was sent on ${origin.route}, but arrived on ${route}` };
  }
  if (expected !== undefined) return changed();
  return finding(RULES.ownChannel, `${show(arrived)} arrived, but was not sent while the channel was open`);
}

/** Explains how `end.received[at]` has changed since it arrived; undefined if it has not. */
export function explainChange({ received, peer }: End, at: number): Finding | undefined {
  const different = difference(received[at], peer?.sent[at]);
  if (peer === undefined || different === undefined) return undefined;
  return { rule: RULES.unchanged, detail: `${nameMessage(peer.sent, at)} was changed after its delivery: ${different}, ${peer.route}` };
}

/** Explains that some messages of this end have not arrived. */
export function explainSilence({ isOpen, sent, arrived, route }: End): Finding {
  const detail = `${nameMessage(sent, arrived)} has not arrived, nor anything after it${nameLargest(sent, arrived)}, ${route}`;
  return { rule: isOpen ? RULES.noSilence : RULES.noLoss, detail };
}

export function explainUnreportedClose({ server, route }: End): Finding {
  return { rule: RULES.closeReported, detail: `server ${server.sid} has not got onClose, ${route}` };
}

/** Says what was in flight when this end got `onClose`. */
export function explainClose(end: End): string {
  const inFlight = [end, ...(end.peer === undefined ? [] : [end.peer])]
    .filter(({ isDelivered }) => !isDelivered)
    .map(({ sent, arrived, server }) => `${nameMessage(sent, arrived)} of server ${server.sid} was in flight${nameLargest(sent, arrived)}`);
  const advice = end.peer === undefined ? '. If a transport cannot be reached at once after its start, give the world ready' : '';
  return `server ${end.server.sid} got onClose while ${inFlight.join(' and ') || 'nothing was in flight'}, ${end.route}${advice}`;
}

/** Names a larger message behind `sent[first]`, if any. A transport may have sent both at once. */
function nameLargest(sent: readonly Message[], first: number): string {
  let largest = first;
  for (let at = first; at < sent.length; at++) if (payloadBytesOf(sent[at]) > payloadBytesOf(sent[largest])) largest = at;
  return largest === first ? '' : `, followed by ${nameMessage(sent, largest)}`;
}

function nameMessage(sent: readonly Message[], index: number): string {
  const bytes = payloadBytesOf(sent[index]);
  return `message ${index + 1} of ${sent.length} (${sent[index]?.type}${bytes === 0 ? '' : `, ${bytes} bytes`})`;
}

/** Returns the length of all byte arrays in a message, or in a part of one. */
export function payloadBytesOf(value: unknown): number {
  if (ArrayBuffer.isView(value)) return value.byteLength;
  return typeof value === 'object' ? Object.values(value ?? {}).reduce((sum: number, part) => sum + payloadBytesOf(part), 0) : 0;
}
