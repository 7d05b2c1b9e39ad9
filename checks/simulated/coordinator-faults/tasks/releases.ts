/** The things that differ between the releases of the service: its schema, and its limits. */
import type { StandardSchema } from '@quorate/client';
import { pick } from '@quorate/ports/internal';
import type { Limit, LimiterOptions } from '@quorate/service';
import { DAY_MS } from '../../../harness/cron-oracle.ts';
import type { Book, Task } from './book.ts';

export interface Release {
  readonly number: number;
  readonly queueLimit: Limit | undefined;
  readonly limiterLimit: LimiterOptions;
}

export interface Data {
  readonly serial: number;
  /** The number of the first release that accepts it. */
  readonly release: number;
}

export function drawRelease({ random, rules }: Book, number: number): Release {
  const rate = (...counts: number[]) => ({ count: pick(random, counts), perMs: rules.perMs });
  const limits = () => [{ atOnce: 3 }, { rate: rate(1, 3, 5) }, { atOnce: 2, rate: rate(1, 3, 5) }];
  const total = pick(random, [undefined, undefined, { atOnce: 3 }, { rate: rate(2, 4) }]);
  return {
    number,
    queueLimit: pick(random, [undefined, undefined, ...limits()]),
    limiterLimit: { ...pick(random, [{ atOnce: 1 }, ...limits()]), total },
  };
}

/** Returns a release with rates that are far too low. The next one must not suffer from them. */
export function throttled({ number }: Release): Release {
  const limit = { rate: { count: 1, perMs: DAY_MS } };
  return { number, queueLimit: limit, limiterLimit: limit };
}

/** Returns the schema of a release. Those of odd releases answer later. */
export function schemaOf({ tasks }: Book, { number }: Release): StandardSchema<Data, Data> {
  const check = (value: Data) => {
    if (value.release <= number) return { value };
    (tasks[value.serial] as Task).wasRejected = true;
    return { issues: [{ message: `it is of release ${value.release}` }] };
  };
  const validate = (value: unknown) => (number % 2 === 1 ? Promise.resolve(check(value as Data)) : check(value as Data));
  return { '~standard': { version: 1, vendor: 'checks', validate } };
}
