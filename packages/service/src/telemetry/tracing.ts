/**
 * OpenTelemetry spans.
 *
 * All copies of `@opentelemetry/api` 1.x in a process find the SDK through one global. This file
 * reads that global instead of importing the package, so it needs no setup, works in a bundle, and
 * costs nothing in a service that does not trace.
 *
 * Neither that global nor the key of the active span is documented. So a global of another form is
 * ignored, and the first span of a coordinator tries the key.
 *
 * Without a context manager, the coordinator warns once, and its calls to a server get no spans.
 * Background work has none, and neither has a leader, whose task may last for months. The spans of
 * a lock's callback are below `lock.hold`. Those of a limiter's task are below the caller's span. A
 * call that serves several requests is below the span of the first. The link from a task to its
 * `add` takes 55 bytes in the task.
 */
import { type TracingChannelSubscribers, tracingChannel } from 'node:diagnostics_channel';
import type { ContextManager, Link, Span, SpanOptions, TracerProvider } from '@opentelemetry/api';
import type { ClientLogger } from '@quorate/client';
import { isError } from '@quorate/ports/internal';
import type { Activity, ObservedTask, Telemetry } from '../coordinator/context.js';
import type { AddedTask } from '../coordinator/queues/task-submitter.js';
import { fieldOf } from '../coordinator/runs/failure.js';
import type { Sessions } from '../coordinator/sessions.js';
import type { PromMetrics } from './metrics.js';

const API = Symbol.for('opentelemetry.js.api.1');
const TRACER = 'quorate';
const SPAN = Symbol.for('OpenTelemetry Context Key SPAN');

/** Values of `SpanKind` and `SpanStatusCode`. */
const KIND_CLIENT = 2;
const KIND_PRODUCER = 3;
const KIND_CONSUMER = 4;
const STATUS_ERROR = 2;

/** The number of characters of a name that a span gets. */
const NAME_LENGTH_MAX = 1_000;

/** Codes that are ordinary answers to the calls of a coordinator. */
const ANSWERS: readonly unknown[] = ['NO_NODE', 'NODE_EXISTS', 'NOT_EMPTY', 'BAD_VERSION'];

interface Sdk {
  readonly trace: TracerProvider;
  readonly context?: ContextManager;
}

/** A message of the client's tracing channel. */
interface TracedCall {
  readonly operation: string;
  readonly path?: string;
  readonly sessionId: bigint;
  readonly error?: { readonly code?: string };
}

const calls = tracingChannel<TracedCall>('quorate:client.call');
const spansOfCalls = new WeakMap<TracedCall, Span>();

export class Tracing implements Telemetry {
  readonly #sessions: Sessions;
  readonly #metrics: PromMetrics | undefined;
  readonly #logger: ClientLogger;
  #hasTriedKey = false;
  #isSubscribed = false;
  #isClosed = false;
  readonly #subscribers = {
    start: (call: TracedCall) => this.#startCall(call),
    asyncStart: endCall,
  } as TracingChannelSubscribers<TracedCall>;

  /** @param sessions the calls of its current client get spans. */
  constructor(sessions: Sessions, metrics: PromMetrics | undefined, logger: ClientLogger) {
    this.#sessions = sessions;
    this.#logger = logger;
    this.#metrics = metrics;
  }

  observe<T>(activity: Activity, name: string | undefined, work: () => Promise<T>, task?: ObservedTask): Promise<T> {
    if (this.#metrics === undefined) return this.#trace(activity, name, work, task);
    return this.#metrics.measure(activity, name, () => this.#trace(activity, name, work, task));
  }

  traceContext(): string | undefined {
    const span = currentSdk()?.context?.active().getValue(SPAN) as Span | undefined;
    if (span === undefined) return undefined;
    const { traceId, spanId, traceFlags } = span.spanContext();
    return `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, '0')}`;
  }

  detached<T>(work: () => T): T {
    const context = currentSdk()?.context;
    return context === undefined ? work() : context.with(context.active().deleteValue(SPAN), work);
  }

  close(): void {
    this.#isClosed = true;
    if (this.#isSubscribed) calls.unsubscribe(this.#subscribers);
  }

  #trace<T>(activity: Activity, name: string | undefined, work: () => Promise<T>, task: ObservedTask | undefined): Promise<T> {
    const sdk = currentSdk();
    if (sdk === undefined) return work();
    if (!this.#isSubscribed && !this.#isClosed) calls.subscribe(this.#subscribers);
    this.#isSubscribed = true;
    const options = optionsOf(activity, name?.slice(0, NAME_LENGTH_MAX), task);
    return sdk.trace.getTracer(TRACER).startActiveSpan(`quorate ${activity}`, options, async (span) => {
      if (!this.#hasTriedKey) this.#tryKey(sdk);
      try {
        const result = await work();
        if (activity === 'queue.add') span.setAttribute('messaging.message.id', (result as AddedTask).id);
        return result;
      } catch (error) {
        span.setAttribute('error.type', typeOf(error));
        if (isError(error)) span.recordException(error);
        span.setStatus({ code: STATUS_ERROR, ...(isError(error) && { message: error.message }) });
        throw error;
      } finally {
        span.end();
      }
    });
  }

  /** Warns if no span is found although one is active. */
  #tryKey({ context }: Sdk): void {
    this.#hasTriedKey = true;
    if (context?.active().getValue(SPAN) !== undefined) return;
    const fact = "OpenTelemetry's active span cannot be found, so calls get no spans and tasks get no links";
    this.#logger.warn({}, `${fact}: register a context manager, or upgrade Quorate if there is one`);
  }

  /** Starts the span of a call. Calls in the background have no parent, and get none. */
  #startCall(call: TracedCall): void {
    if (call.sessionId !== this.#sessions.client.sessionId) return;
    const sdk = currentSdk();
    if (spansOfCalls.has(call) || sdk?.context?.active().getValue(SPAN) === undefined) return;
    const attributes = { 'db.system.name': 'zookeeper', 'db.operation.name': call.operation, 'quorate.path': call.path };
    spansOfCalls.set(call, sdk.trace.getTracer(TRACER).startSpan(`quorate ${call.operation}`, { kind: KIND_CLIENT, attributes }));
  }
}

/**
 * Follows https://opentelemetry.io/docs/specs/semconv/messaging/messaging-spans/ for queues. An
 * `add` is a producer and a run a consumer. `messaging.system` is `quorate`,
 * `messaging.destination.name` is the queue, and `messaging.message.id` is the task. A run also has
 * `quorate.attempt`.
 */
function optionsOf(activity: Activity, name: string | undefined, task: ObservedTask | undefined): SpanOptions {
  const named = name === undefined ? {} : { 'quorate.name': name };
  if (activity !== 'queue.add' && task === undefined) return { attributes: named, root: activity === 'job' };
  const attributes = {
    ...named,
    'messaging.system': 'quorate',
    'messaging.destination.name': name,
    'messaging.operation.name': task === undefined ? 'add' : 'process',
    'messaging.operation.type': task === undefined ? 'send' : 'process',
    ...(task && { 'messaging.message.id': task.id, 'quorate.attempt': task.attempt }),
  };
  return task === undefined
    ? { attributes, kind: KIND_PRODUCER }
    : { attributes, kind: KIND_CONSUMER, root: true, links: linksTo(task.trace) };
}

function typeOf(error: unknown): string {
  return [fieldOf(error, 'code'), fieldOf(error, 'name')].find((each) => typeof each === 'string') ?? '_OTHER';
}

function linksTo(traceparent: string | undefined): Link[] {
  const [, traceId, spanId, flags = ''] = traceparent?.split('-') ?? [];
  if (traceId === undefined || spanId === undefined) return [];
  return [{ context: { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true } }];
}

function endCall(call: TracedCall): void {
  const span = spansOfCalls.get(call);
  if (span === undefined) return;
  spansOfCalls.delete(call);
  const code = call.error?.code;
  if (code !== undefined) span.setAttribute('db.response.status_code', code);
  if (call.error !== undefined && !ANSWERS.includes(code)) span.setStatus({ code: STATUS_ERROR });
  span.end();
}

function currentSdk(): Sdk | undefined {
  const api = (globalThis as { [API]?: Partial<Sdk> })[API];
  if (typeof api?.trace?.getTracer !== 'function') return undefined;
  return api.context === undefined || typeof api.context.active === 'function' ? (api as Sdk) : undefined;
}
