import { Call } from '@quorate/client/internal';
import { type ErrorName, OpCode, type ReplyMessage, type Request } from '@quorate/protocol';
import type { Verdict } from '../../check/verdict.js';

function ignoreEvent(): void {}

/** A call that checks that it gets only one outcome, and no "had no effect" once it was sent. */
export class SimCall extends Call {
  readonly #verdict: Verdict;
  readonly #done: (reply: ReplyMessage | undefined) => void;
  #outcomes = 0;

  constructor(request: Request, verdict: Verdict, done: (reply: ReplyMessage | undefined) => void, onEvent = ignoreEvent) {
    // The client registers a watch only for a call that has a watcher.
    super(request, request.type === OpCode.addWatch || ('watch' in request && request.watch) ? onEvent : undefined);
    this.#verdict = verdict;
    this.#done = done;
  }

  override onReply(reply: ReplyMessage): void {
    this.#countOutcome();
    this.#done(reply);
  }

  override onFailure(code: ErrorName): void {
    this.#countOutcome();
    if (code !== 'CONNECTION_LOSS' && this.xid !== 0)
      this.#verdict.fail('KnownOutcome', `request ${this.xid} was sent, but failed with ${code}, which promises that it had no effect`);
    this.#done(undefined);
  }

  #countOutcome(): void {
    if (++this.#outcomes > 1) this.#verdict.fail('KnownOutcome', `request ${this.xid} completed twice`);
  }
}
