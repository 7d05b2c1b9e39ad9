/** State that all recipe objects of one client share, for as long as one of them uses it. */
import type { Client } from '@quorate/client';

export interface Use<T> {
  readonly value: T;
  /** Ends this use. It must be called once. */
  end(): void;
}

export class Shared<T> {
  readonly #byClient = new WeakMap<Client, Map<string, { readonly value: T; uses: number }>>();

  /** Begins a use of the value with this key. `make` is called if nobody uses one. */
  use(client: Client, key: string, make: () => T): Use<T> {
    const entries = this.#byClient.get(client) ?? new Map<string, { readonly value: T; uses: number }>();
    this.#byClient.set(client, entries);
    const entry = entries.get(key) ?? { value: make(), uses: 0 };
    entries.set(key, entry);
    entry.uses++;
    return {
      value: entry.value,
      end() {
        if (--entry.uses === 0) entries.delete(key);
      },
    };
  }

  /** Uses the value with this key until `work` has settled. */
  async during<R>(client: Client, key: string, make: () => T, work: (value: T) => Promise<R>): Promise<R> {
    const { value, end } = this.use(client, key, make);
    try {
      return await work(value);
    } finally {
      end();
    }
  }
}
