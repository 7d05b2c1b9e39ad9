/**
 * The contexts that the kit gives to a command. Each records what the command asks for. Only that
 * of the real run passes it on, so a dry run sets no timer and emits nothing.
 */
import type { CommandContext } from '@quorate/machine';
import { PLAIN, restored, survives } from './step-check.js';
import type { Key } from './timer-oracle.js';
import { type Image, imageOf, joinImages, summaryOf } from './value-image.js';

/**
 * An argument as the replicas carry it: with the number of its call, or the tag of its request. A
 * timer also has its time as the commands count it, which scaling would round.
 */
export type Envelope = readonly [origin: number | string, args: unknown, dueMs?: number | undefined, delayMs?: number | undefined];

/** One call of a function of the context. */
export interface ContextRequest {
  readonly type: 'after' | 'monitor' | 'cancel' | 'emit';
  /** The name of a command or an effect; empty for `cancel`. */
  readonly name: string;
  readonly key: Key | undefined;
  /** The delay of a timer, by the clock of the replicas. */
  readonly delayMs: number | undefined;
  /** A name that is the same in each run of the command, and unique in the machine. */
  readonly tag: string;
  /** The name and the argument, for messages. */
  readonly text: string;
  readonly args: Image;
  /** A copy of the argument, only in the first run of the command. */
  readonly value?: unknown;
  /** The time of a timer, by the clock of the commands. */
  readonly dueMs?: number | undefined;
}

/** Makes the time of the commands run faster than that of the replicas. */
export interface TimeScale {
  readonly factor: number;
  /** The time at which both agree. */
  readonly originMs: number;
}

/** Returns a time of the replicas as the commands see it. */
export function scaled(timeMs: number, { factor, originMs }: TimeScale): number {
  return originMs + (timeMs - originMs) * factor;
}

/** Returns a time of the replicas at which that of the commands has come. */
export function unscaled(timeMs: number, { factor, originMs }: TimeScale): number {
  return factor === 1 ? timeMs : originMs + Math.ceil((timeMs - originMs) / factor);
}

/** The context without the types of a machine. */
interface UntypedContext {
  after(delayMs: number, command: string, args?: unknown, options?: { readonly key?: Key | undefined }): void;
  monitor(command: string, args?: unknown, options?: { readonly key?: Key | undefined }): void;
  cancel(key: Key): void;
  emit(effect: string, args?: unknown): void;
}

/** One run of a command. */
export interface Recording {
  readonly context: CommandContext;
  readonly requests: readonly ContextRequest[];
  /** Returns the image of all requests so far. */
  image(): Image;
  /** True if the replica has refused a request by throwing, which it never does in a dry run. */
  isRefused: boolean;
}

/** Returns a source of recordings that all draw the same random numbers as the context would. */
export function recordingsOf(context: CommandContext, scale: TimeScale): (run: 'first' | 'later' | 'dry') => Recording {
  const { factor } = scale;
  const now = scaled(context.now, scale);
  const real = context as unknown as UntypedContext;
  const draws: number[] = [];
  return (run) => {
    const requests: ContextRequest[] = [];
    const images: Image[] = [];
    let taken = 0;
    const random = (): number => {
      if (taken === draws.length) draws.push(context.random());
      return draws[taken++] as number;
    };
    const ask = (type: ContextRequest['type'], asked: Asked, pass: (enveloped: unknown) => void): void => {
      const { name = '', args, key, delayMs } = asked;
      const tag = `${context.index}.${requests.length}`;
      const dueMs = typeof delayMs === 'number' ? now + Math.max(0, delayMs) : undefined;
      try {
        // The replica refuses such an argument, and its message is to show the command's own path.
        if (run !== 'dry') pass(survives(args) ? ([tag, args, dueMs, dueMs && dueMs - now] satisfies Envelope) : args);
      } catch (error) {
        recording.isRefused = true;
        throw error;
      }
      images.push(imageOf(asked, `context.${type}[${requests.length}]`));
      requests.push({
        type,
        name,
        key,
        tag,
        delayMs: delayMs && shortened(delayMs),
        text: textOfCall(name, args),
        args: imageOf(args, 'args'),
        value: run === 'first' ? restored(PLAIN, args) : undefined,
        dueMs,
      });
    };
    // An invalid delay stays as it is, for the replica to refuse.
    const shortened = (delayMs: number): number =>
      factor > 1 && typeof delayMs === 'number' && delayMs > 0 ? Math.ceil(delayMs / factor) : delayMs;
    const recorded: UntypedContext = {
      after: (delayMs, name, args, options) =>
        ask('after', { delayMs, name, args, key: options?.key }, (enveloped) => real.after(shortened(delayMs), name, enveloped, options)),
      monitor: (name, args, options) =>
        ask('monitor', { name, args, key: options?.key }, (enveloped) => real.monitor(name, enveloped, options)),
      cancel: (key) => ask('cancel', { key }, () => real.cancel(key)),
      emit: (name, args) => ask('emit', { name, args }, (enveloped) => real.emit(name, enveloped)),
    };
    const recording: Recording = {
      context: { ...context, ...recorded, now, random },
      requests,
      image: () => joinImages(images),
      isRefused: false,
    };
    return recording;
  };
}

interface Asked {
  readonly name?: string;
  readonly args?: unknown;
  readonly key?: Key | undefined;
  readonly delayMs?: number;
}

/** Returns a command or an effect with its argument, such as `release({ seat: 4 })`. */
export function textOfCall(name: string, args: unknown): string {
  return `${String(name)}(${args === undefined ? '' : summaryOf(args)})`;
}
