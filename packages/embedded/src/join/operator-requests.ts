/**
 * The requests of an operator at the port of an instance. A request takes the place of a greeting,
 * so it needs the same secret or certificate as a member.
 */
import { type Connector, throwIfAborted, waitFor } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import { formatZxid } from '@quorate/protocol';
import type { Outlook } from '@quorate/server/internal';
import { dial, memberSockets, writeBackup } from '@quorate/system/internal';
import type { ByteChannelHandler } from '@quorate/zab';
import { CALL_TIMEOUT_MS, InstanceCall } from './core/call.js';
import type { Instance, RecoveryAnswer } from './core/instance.js';
import { isString, listOf, oneOf, optional, parsed, recordOf, type Shape } from './core/shape.js';
import { checkAccess, type InstanceAccess } from './join-options.js';
import { callConnector, serveSession } from './operator-sessions.js';

interface Request {
  readonly name: string;
  readonly request: 'backup' | 'recover' | 'session' | 'outlook';
  /** The instance that is meant, if the caller knows it. Its address may have gone to another. */
  readonly id?: string | undefined;
}

type Target = InstanceAccess & Pick<Request, 'id'>;

interface Answer extends RecoveryAnswer, Partial<Pick<Outlook, 'problem' | 'report'>> {
  /** The zxid of the backup that follows. */
  readonly backup?: string;
}

const REQUEST: Shape<Request> = { name: isString, request: oneOf('backup', 'recover', 'session', 'outlook'), id: optional(isString) };

const ANSWER: Shape<Answer> = {
  refusal: optional(isString),
  redirect: optional(isString),
  heir: optional(recordOf<NonNullable<Answer['heir']>>({ address: isString, lastZxid: isString, lostVoters: listOf(isString) })),
  backup: optional(isString),
  problem: optional(isString),
  report: optional(recordOf({})),
};

/** The longest silence of either end. A recovery first waits for the survivors. */
export const SILENCE_MS_MAX = 120_000;

interface Asked {
  readonly name: string;
  readonly instance: Instance;
  outlook(): Outlook;
}

/** Answers a request, or closes a call that has none. */
export function answerRequest(text: string, call: InstanceCall, { name, instance, outlook }: Asked): void {
  const answer = (message: Answer): void => {
    call.say(message);
    call.close();
  };
  const request = parsed(text, REQUEST);
  const { server } = instance;
  if (request === undefined) call.close();
  else if (request.name !== name) answer({ refusal: `it belongs to the service "${name}"` });
  else if ((request.id ?? instance.id) !== instance.id) answer({ refusal: 'another instance has its address' });
  else if (request.request === 'recover') instance.recover(answer);
  else if (request.request === 'outlook') answer(outlook());
  else if (request.request === 'session') openSession(instance, call);
  else if (server?.status.serving !== true)
    answer({ refusal: 'it does not serve. If a majority is lost for good, run quorate recover, which may lose writes' });
  else {
    call.say({ backup: formatZxid(server.lastZxid) });
    stream(writeBackup(server.lastZxid, server.snapshot()), call);
  }
}

/** A server without a leader takes the connection too, as its client port would. */
function openSession({ server }: Instance, call: InstanceCall): void {
  call.say(server === undefined ? ({ refusal: 'it is not a member yet, or is stopping' } satisfies Answer) : {});
  if (server === undefined) call.close();
  else serveSession(server, call);
}

/** Returns a connector to the server of an instance. */
export function instanceConnector(access: Target): Connector {
  return callConnector(async (handler, signal) => (await ask({ ...access, signal }, 'session', handler))[1]);
}

/** Returns what an instance knows, with or without a quorum. @throws the errors of `ask`. */
export async function instanceOutlook(access: InstanceAccess): Promise<Outlook> {
  const [{ problem, report }] = await ask(access, 'outlook');
  return { service: access.name, isRunning: true, problem, report };
}

/** Sends each piece when there is room. A stalled reader is cut off, because it holds memory. */
function stream(pieces: Generator<Uint8Array>, call: InstanceCall): void {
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
export function ask(access: Target, request: Request['request'], rest?: ByteChannelHandler): Promise<[Answer, InstanceCall]> {
  checkAccess(access);
  const { name, address, id, signal } = access;
  throwIfAborted(signal);
  const { connect } = memberSockets(access);
  const what = request === 'outlook' ? 'the call' : request;
  return waitFor(signal, (resolve, reject) => {
    let isAnswered = false;
    const call: InstanceCall = new InstanceCall({
      clock: realClock,
      timeoutMs: request === 'backup' || request === 'recover' ? SILENCE_MS_MAX : CALL_TIMEOUT_MS,
      open: (handler) => dial(address, handler, connect),
      onFailure(reason) {
        const message = `${what} at ${address} failed: ${reason}`;
        reject(new Error(message));
      },
      onMessage(text) {
        const answer = parsed(text, ANSWER) ?? { refusal: 'the reply is not an answer' };
        if (answer.refusal !== undefined) return call.fail(answer.refusal);
        isAnswered = true;
        if (rest === undefined) call.close();
        else call.carry(rest);
        resolve([answer, call]);
      },
    });
    call.say({ name, request, id } satisfies Request);
    return () => {
      if (!isAnswered) call.close();
    };
  });
}
