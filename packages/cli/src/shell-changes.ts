/**
 * The shell's command `changes`.
 *
 * Each change is a line. Paths and values are strings of JSON, and a value that is not UTF-8 is in
 * base64. A cursor also comes alone while other subtrees change. With `--json`, a transaction is a
 * line with `isListing`, `changes` and `cursor`, and a change has `data` or `base64`.
 *
 * The command ends with 0 at a signal, or when the reader of its pipe has ended.
 */
import type { Change, ChangesItem } from '@quorate/client';
import { parseCursor } from '@quorate/protocol/internal';
import { numberOf } from './given-numbers.js';
import { UsageError } from './io.js';
import { dataJson } from './shell-binary.js';
import type { Answer, Invocation } from './shell-commands.js';

export async function changes({ client, values, args: [path = ''], follow }: Invocation): Promise<Answer> {
  if (follow === undefined) throw new UsageError('changes runs until it is stopped, so only quorate shell has it: use addWatch here');
  const after = typeof values.after === 'string' ? values.after : undefined;
  if (after !== undefined && after !== 'NOW' && parseCursor(after) === undefined)
    throw new UsageError('-a takes NOW, or a cursor that this command has printed');
  const nodesMax = typeof values.nodes === 'string' ? numberOf('-n', values.nodes) : undefined;
  if (nodesMax === 0) throw new UsageError('-n takes a number above 0');
  await follow(async function* (signal) {
    for await (const item of client.changes(path, { after, nodesMax, signal })) yield answerOf(item);
  });
  return { text: '', json: undefined };
}

/** The cursor comes last, so a reader that has it has the whole item. */
function answerOf({ cursor, changes: all, isListing }: ChangesItem): Answer {
  const shown = all.map(changeJson);
  return {
    get text() {
      return [...(isListing ? ['LISTING'] : []), ...shown.map(changeLine), `CURSOR ${cursor}`].join('\n');
    },
    json: { isListing, changes: shown, cursor },
  };
}

interface ChangeJson extends Pick<Change, 'type' | 'path'> {
  readonly version?: number;
  readonly data?: string;
  readonly base64?: string;
}

function changeJson(change: Change): ChangeJson {
  const { type, path } = change;
  return change.type === 'DELETED' ? { type, path } : { type, path, version: change.version, ...dataJson(change.data) };
}

/** Quotes path and value as JSON does, so that no value can pass for a line of its own. */
function changeLine({ type, path, version, data, base64 }: ChangeJson): string {
  const head = `${type} ${JSON.stringify(path)}`;
  if (type === 'DELETED') return head;
  return `${head} ${version} ${data === undefined ? `base64:${base64}` : JSON.stringify(data)}`;
}
