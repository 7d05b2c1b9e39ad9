/** Checks of a transport, which may be the user's own. Each error says what to change in it. */
import { describeValue } from '@quorate/protocol/internal';
import type { Input } from '../io.js';
import type { Message } from '../messages.js';
import type { Transport, TransportHandler } from '../transport.js';
import { checkMethods, isBytes, typeName } from './arguments.js';

const METHODS = ['start', 'notify', 'open', 'stop'];

export function startTransport(transport: Transport, handler: TransportHandler): void {
  checkMethods('the transport', transport, METHODS);
  try {
    transport.start(handler);
  } catch (cause) {
    const rule = "a transport's start() must not throw: do what can fail, such as binding a port, before you pass the transport";
    throw new Error(`${rule}. It threw ${String(cause)}`, { cause });
  }
}

/** @throws TypeError if the transport has changed the type of a sid or of bytes. */
export function checkArrival(input: Input): void {
  if (input.type === 'leaderMessage' || input.type === 'learnerMessage') checkMessage(input.message);
  else if ((input.type === 'notification' || input.type === 'learnerOpened') && typeof input.from !== 'number')
    throw new TypeError(`the transport named a sender ${describeValue(input.from)}: pass its sid as a number`);
}

/** Looks only at the first payload of a run, because a codec treats them all alike. */
function checkMessage(message: Message): void {
  const { type } = message;
  if (type === 'PROPOSAL' || type === 'INFORM') {
    if (message.run.payloads.length > 0) checkCarried(type, message.run.payloads[0]);
  } else if (type === 'PING' || type === 'REQUEST' || type === 'REVALIDATE') checkCarried(type, message.payload);
  else if (type === 'PIECE') checkCarried(type, message.bytes);
}

function checkCarried(type: Message['type'], bytes: unknown): void {
  if (!isBytes(bytes))
    throw new TypeError(
      `the transport turned the bytes of ${type} into ${typeName(bytes)}: use framed, or a codec that keeps a Uint8Array`,
    );
}
