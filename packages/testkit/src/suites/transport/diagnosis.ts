/** Explains in words how the messages that arrived differ from those that were sent. */
import type { Message } from '@quorate/zab';
import { difference, isEqual, show } from '../../check/difference.js';
import type { Finding } from '../contract-error.js';
import { RULES } from './rules.js';

/** One direction of a channel. */
export interface SentMessages {
  /** For example "server 1 → 2, channel 3". */
  readonly route: string;
  readonly sent: readonly Message[];
}

/** Explains why `received[at]` is not what was sent. `all` has both directions of every channel. */
export function explainMismatch(
  { route, sent }: SentMessages,
  received: readonly Message[],
  at: number,
  all: readonly SentMessages[],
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
      ? finding(RULES.inOrder, `${name(nearest)} arrived before message ${at + 1}`)
      : finding(RULES.noLoss, `${name(at)} is missing: message ${nearest + 1} arrived instead`);
  }
  const origin = all.find((other) => other.sent.some(isArrived));
  if (origin !== undefined) {
    const stray = nameMessage(origin.sent, origin.sent.findIndex(isArrived));
    return { rule: RULES.ownChannel, detail: `${stray} was sent on ${origin.route}, but arrived on ${route}` };
  }
  if (expected !== undefined) return changed();
  return finding(RULES.ownChannel, `${show(arrived)} arrived, but was not sent while the channel was open`);
}

export function nameMessage(sent: readonly Message[], index: number): string {
  return `message ${index + 1} of ${sent.length} (${sent[index]?.type})`;
}
