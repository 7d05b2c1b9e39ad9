/** The building blocks of known-differences.ts. They remove a detail from both sides of a step. */
import { isEvent, type Message, type Observation, type Plain, type Seen, ZXID_FIELDS } from './observation.ts';

/** Both sides of a step. */
export interface Pair {
  readonly theirs: Observation;
  readonly ours: Observation;
}

export function byEvent(left: Message, right: Message): number {
  const [a, b] = [left, right].map((message) => (isEvent(message) ? `${message['path']} ${message['type']}` : '\uffff'));
  return (a as string) < (b as string) ? -1 : a === b ? 0 : 1;
}

/** Masks a field in both messages. Returns undefined if it needs no masking. */
export function same(theirs: Message, ours: Message, field: string): readonly [Message, Message] | undefined {
  // Zxids are compared by order, so even equal numbers can be a difference.
  if (theirs[field] === ours[field] && !ZXID_FIELDS.has(field)) return undefined;
  return [
    { ...theirs, [field]: 'listed' },
    { ...ours, [field]: 'listed' },
  ];
}

type Rewrite = (theirs: Message, ours: Message, connection: string) => readonly [Message, Message] | undefined;

/**
 * Rewrites pairs of messages that have the same position on the same connection. Returns undefined
 * if nothing was rewritten.
 */
export function mapMessages({ theirs, ours }: Pair, rewrite: Rewrite): Pair | undefined {
  let changed = false;
  const [left, right] = [{ ...theirs }, { ...ours }];
  for (const [connection, seen] of Object.entries(theirs)) {
    const other = ours[connection];
    if (other === undefined) continue;
    const messages = [...seen.messages];
    const others = [...other.messages];
    for (let i = 0; i < Math.min(messages.length, others.length); i++) {
      const rewritten = rewrite(messages[i] as Message, others[i] as Message, connection);
      if (rewritten === undefined) continue;
      [messages[i], others[i]] = rewritten;
      changed = true;
    }
    left[connection] = { ...seen, messages };
    right[connection] = { ...other, messages: others };
  }
  return changed ? { theirs: left, ours: right } : undefined;
}

/** Rewrites pairs of results within multis, as `mapMessages` does for messages. */
export function mapResults(
  pair: Pair,
  rewrite: (theirs: Message, ours: Message) => readonly [Message, Message] | undefined,
): Pair | undefined {
  return mapMessages(pair, (theirs, ours) => {
    const [left, right] = [resultsOf(theirs), resultsOf(ours)];
    if (left === undefined || right === undefined || left.length !== right.length) return undefined;
    const pairs = left.map((result, i) => rewrite(result, right[i] as Message));
    if (pairs.every((both) => both === undefined)) return undefined;
    return [
      withResults(
        theirs,
        left.map((result, i) => pairs[i]?.[0] ?? result),
      ),
      withResults(
        ours,
        right.map((result, i) => pairs[i]?.[1] ?? result),
      ),
    ];
  });
}

/** Removes the actor's replies from both sides if `applies` holds for the last pair. */
export function wholeReply(pair: Pair, actor: string, applies: (theirs: Message, ours: Message) => boolean): Pair | undefined {
  const theirs = repliesOf(pair.theirs, actor).at(-1);
  const ours = repliesOf(pair.ours, actor).at(-1);
  if (theirs === undefined || ours === undefined || !applies(theirs, ours)) return undefined;
  return { theirs: withoutReplies(pair.theirs, actor), ours: withoutReplies(pair.ours, actor) };
}

/** Removes the actor's events for a path from both sides. Returns undefined if they are equal. */
export function withoutEventsOf(path: string, { theirs, ours }: Pair, actor: string): Pair | undefined {
  const isAbout = (message: Message): boolean => isEvent(message) && message['path'] === path;
  const typesOf = (observation: Observation): string =>
    (observation[actor]?.messages ?? [])
      .filter(isAbout)
      .map((message) => String(message['type']))
      .join();
  if (typesOf(theirs) === typesOf(ours)) return undefined;
  const without = (observation: Observation): Observation =>
    mapSeen(observation, (seen, connection) =>
      connection === actor ? { ...seen, messages: seen.messages.filter((message) => !isAbout(message)) } : seen,
    );
  return { theirs: without(theirs), ours: without(ours) };
}

/**
 * Removes this difference: Quorate replies UNIMPLEMENTED and closes the connection, while Apache
 * replies and keeps it open.
 */
export function refusedByEnd(pair: Pair, actor: string, applies: (theirs: Message) => boolean): Pair | undefined {
  const without = wholeReply(pair, actor, (theirs, ours) => applies(theirs) && ours['err'] === 'UNIMPLEMENTED');
  if (without === undefined || pair.ours[actor]?.ended !== true || pair.theirs[actor]?.ended === true) return undefined;
  const ours = mapSeen(without.ours, (seen, connection) => (connection === actor ? { ...seen, ended: false } : seen));
  return { theirs: withoutSilent(without.theirs), ours: withoutSilent(ours) };
}

export function mapSeen(observation: Observation, map: (seen: Seen, connection: string) => Seen): Observation {
  return Object.fromEntries(Object.entries(observation).map(([connection, seen]) => [connection, map(seen, connection)]));
}

/** Removes the connections that have nothing left to compare. */
export function withoutSilent(observation: Observation): Observation {
  return Object.fromEntries(Object.entries(observation).filter(([, { messages, ended }]) => messages.length > 0 || ended));
}

export function repliesOf(observation: Observation, connection: string): readonly Message[] {
  return (observation[connection]?.messages ?? []).filter(({ kind }) => kind === 'reply' || kind === 'opaque');
}

export function withoutReplies(observation: Observation, actor: string): Observation {
  return mapSeen(observation, (seen, connection) =>
    connection === actor ? { ...seen, messages: seen.messages.filter(({ kind }) => kind !== 'reply' && kind !== 'opaque') } : seen,
  );
}

function responseOf(message: Message): { readonly [key: string]: Plain } | undefined {
  const response = message['response'];
  return typeof response === 'object' && response !== null && !Array.isArray(response)
    ? (response as { readonly [key: string]: Plain })
    : undefined;
}

function resultsOf(message: Message): readonly Message[] | undefined {
  const results = responseOf(message)?.['results'];
  return Array.isArray(results) ? (results as readonly Message[]) : undefined;
}

function withResults(message: Message, results: readonly Message[]): Message {
  return { ...message, response: { ...responseOf(message), results } };
}

/** Reorders a list in Apache's response to match ours, if they differ only in order. */
export function inOneOrder(theirs: Message, ours: Message, field: string): readonly [Message, Message] | undefined {
  const [left, right] = [responseOf(theirs)?.[field], responseOf(ours)?.[field]];
  if (!Array.isArray(left) || !Array.isArray(right) || sortedText(left) !== sortedText(right)) return undefined;
  if (JSON.stringify(left) === JSON.stringify(right)) return undefined;
  return [{ ...theirs, response: { ...responseOf(theirs), [field]: right } }, ours];
}

function sortedText(list: readonly Plain[]): string {
  return list
    .map((item) => JSON.stringify(item))
    .sort()
    .join();
}
