/**
 * The requests of an operator at the port of an instance. A request takes the place of a greeting,
 * so it needs the same secret or certificate as a member.
 */
import { realClock } from '@quorate/ports';
import { formatZxid } from '@quorate/protocol';
import type { ByteChannelHandler } from '@quorate/zab';
import { Call } from '../instance/call.js';
import type { Instance, RecoveryAnswer } from '../instance/instance.js';
import { isString, listOf, oneOf, optional, parsed, recordOf, type Shape } from '../instance/shape.js';
import { writeBackup } from '../store/backup-file.js';
import { dial } from './instance-port.js';
import { instanceSockets } from './instance-sockets.js';
import { checkAccess, type InstanceAccess } from './join-options.js';

interface Request {
  readonly name: string;
  readonly request: 'backup' | 'recover';
}

interface Answer extends RecoveryAnswer {
  /** The zxid of the backup that follows. */
  readonly backup?: string;
}

const REQUEST: Shape<Request> = { name: isString, request: oneOf('backup', 'recover') };

const ANSWER: Shape<Answer> = {
  refusal: optional(isString),
  redirect: optional(isString),
  heir: optional(recordOf<NonNullable<Answer['heir']>>({ address: isString, lastZxid: isString, lostVoters: listOf(isString) })),
  backup: optional(isString),
};

/** The longest silence of either end. A recovery first waits for the survivors. */
export const SILENCE_MS_MAX = 120_000;

/** Answers a request, or closes a call that has none. */
export function answerRequest(text: string, call: Call, { name, instance }: { readonly name: string; readonly instance: Instance }): void {
  const answer = (message: Answer): void => {
    call.say(message);
    call.close();
  };
  const request = parsed(text, REQUEST);
  const { server } = instance;
  if (request === undefined) call.close();
  else if (request.name !== name) answer({ refusal: `it belongs to the service "${name}"` });
  else if (request.request === 'recover') instance.recover(answer);
  else if (server?.status.serving !== true) answer({ refusal: 'it does not serve. If a majority is lost for good, run quorate recover' });
  else {
    call.say({ backup: formatZxid(server.lastZxid) });
    stream(writeBackup(server.lastZxid, server.snapshot()), call);
  }
}

/** Sends each piece when there is room. A stalled reader is cut off, because it holds memory. */
function stream(pieces: Generator<Uint8Array>, call: Call): void {
  const stalled = setTimeout(() => call.fail('timeout'), SILENCE_MS_MAX).unref();
  const end = (): void => {
    clearTimeout(stalled);
    pieces.return(undefined);
    call.close();
  };
  const next = (): void => {
    const piece = pieces.next();
    if (piece.done === true) return end();
    stalled.refresh();
    call.send(piece.value);
    // The server keeps serving between two pieces.
    call.awaitRoom(() => setImmediate(next));
  };
  call.carry({ onBytes() {}, onClose: end });
  next();
}

/**
 * Sends a request to an instance.
 *
 * @param rest receives the bytes after the answer. Without it, the answer ends the connection.
 * @throws Error if the instance cannot be reached or refuses; the reason of `signal`.
 */
export function ask(access: InstanceAccess, request: Request['request'], rest?: ByteChannelHandler): Promise<[Answer, Call]> {
  checkAccess(access);
  const { name, address, signal } = access;
  signal?.throwIfAborted();
  const { connect } = instanceSockets(access);
  return new Promise((resolve, reject) => {
    const abort = (): void => call.fail('aborted');
    const fail = (reason: string): void => {
      signal?.removeEventListener('abort', abort);
      reject(signal?.aborted === true ? signal.reason : new Error(`${request} at ${address} failed: ${reason}`));
    };
    const call = new Call({
      clock: realClock,
      timeoutMs: SILENCE_MS_MAX,
      open: (handler) => dial(address, handler, connect),
      onFailure: fail,
      onMessage(text) {
        const answer = parsed(text, ANSWER) ?? { refusal: 'the reply is not an answer' };
        if (answer.refusal !== undefined) return call.fail(answer.refusal);
        signal?.removeEventListener('abort', abort);
        if (rest === undefined) call.close();
        else call.carry(rest);
        resolve([answer, call]);
      },
    });
    signal?.addEventListener('abort', abort);
    call.say({ name, request } satisfies Request);
  });
}
