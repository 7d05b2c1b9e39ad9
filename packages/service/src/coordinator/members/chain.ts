/**
 * A doubly linked list within the state of a machine. Its links are the keys of a `Map`, so the
 * state stays flat however long the list is.
 */
import { assert } from '@quorate/protocol/internal';

export interface Chain<Key> {
  first: Key | null;
  last: Key | null;
}

export interface Link<Key> {
  previous: Key | null;
  next: Key | null;
}

type Links<Key> = ReadonlyMap<Key, Link<Key>>;

export function append<Key>(chain: Chain<Key>, links: Links<Key>, key: Key): void {
  connect(chain, links, chain.last, key);
  connect(chain, links, key, null);
}

export function prepend<Key>(chain: Chain<Key>, links: Links<Key>, key: Key): void {
  connect(chain, links, key, chain.first);
  connect(chain, links, null, key);
}

export function unlink<Key>(chain: Chain<Key>, links: Links<Key>, key: Key): void {
  const link = existing(links, key);
  assert((link.previous === null) === (chain.first === key), 'only the first link of a chain has none before it');
  connect(chain, links, link.previous, link.next);
  link.previous = link.next = null;
}

/** Returns an entry that has to exist. */
export function existing<Key, Value>(map: Pick<ReadonlyMap<Key, Value>, 'get'>, key: Key): Value {
  const value = map.get(key);
  assert(value !== undefined, 'the state has every entry that it refers to');
  return value;
}

function connect<Key>(chain: Chain<Key>, links: Links<Key>, before: Key | null, after: Key | null): void {
  if (before === null) chain.first = after;
  else existing(links, before).next = after;
  if (after === null) chain.last = before;
  else existing(links, after).previous = before;
}
