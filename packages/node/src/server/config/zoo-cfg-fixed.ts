/** Consumes the keys of zoo.cfg that are ignored or refused. */
import type { Setting, ZooCfgKeys } from './zoo-cfg-keys.js';
import { KEY_TABLE, type KeyGroup } from './zoo-cfg-table.js';

/** Consumes all fixed keys, adding one note per reason. */
export function takeFixed(keys: ZooCfgKeys): void {
  for (const group of KEY_TABLE.ignored) {
    const names = given(keys, group).map(({ key }) => key);
    if (names.length > 0) keys.notes.push(`${names.join(', ')} ${names.length === 1 ? 'changes' : 'change'} nothing: ${group.why}`);
  }
  for (const group of KEY_TABLE.refused) for (const entry of given(keys, group)) keys.refuse(entry, group.why);
}

/** Returns the entries whose value differs from the fixed behaviour. */
function given(keys: ZooCfgKeys, { keys: names, same = [] }: KeyGroup): readonly Setting[] {
  return names
    .split(/\s+/)
    .map((name) => keys.take(name))
    .filter((entry) => entry !== undefined)
    .filter(({ value }) => !same.includes(value.toLowerCase().replaceAll(' ', '')));
}
