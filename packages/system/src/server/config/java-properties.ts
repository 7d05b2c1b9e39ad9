/** Parses `key=value` lines like Java's `Properties`, the format of zoo.cfg. */
import { type Pair, parseLines } from 'dot-properties';

export interface Property {
  readonly key: string;
  /** The value, trimmed as ZooKeeper trims it. */
  readonly value: string;
  /** The line on which the property starts, counted from 1. */
  readonly line: number;
}

/** Returns the properties in file order. A key without a value gets the empty string. */
export function parseProperties(text: string): readonly Property[] {
  // The library continues a key only after a line feed.
  const source = text.replace(/\r\n?/g, '\n');
  const pairs = parseLines(source, true).filter((node) => node.type === 'PAIR') as Required<Pair>[];
  let line = 1;
  return pairs.map(({ key, value, range: [start] }, index) => {
    line += source.slice(pairs[index - 1]?.range[0], start).split('\n').length - 1;
    return { key, value: value.trim(), line };
  });
}
