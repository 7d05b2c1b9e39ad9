/** A page of the children of a znode, with a search by name. */
import { joinPath } from '@quorate/protocol';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Children, ZnodeStat } from '../../src/answers/tree.js';
import { linkTo, useAddress } from './address.js';
import { get, usePoll } from './api.js';
import { Filter, Pager, usePage } from './lists.js';
import { PathLink, Trouble } from './parts.js';
import { counted, size } from './words.js';

/** The time after which the children are read again for their own Stats. */
const REST_MS = 5_000;

interface Props {
  readonly path: string;
  /** The path of the znode that the page shows. */
  readonly current: string;
  /** That of the directory, if the page knows it. A new one ends the rest. */
  readonly pzxid: string | undefined;
}

type Listing = Children & { readonly pzxid: string | undefined; readonly atMs: number };

export function ChildList({ path, current, pzxid }: Props): JSX.Element {
  const { query } = useAddress();
  const [find, page] = [query.find, String(usePage())];
  const latest = useRef(pzxid);
  latest.current = pzxid;
  const read = async (last: Listing | undefined): Promise<Listing> => {
    const asked = { pzxid: latest.current, atMs: performance.now() };
    if (last !== undefined && last.pzxid === asked.pzxid && asked.atMs - last.atMs < REST_MS) return last;
    return { ...asked, ...(await get<Children>('children', { path, find, page })) };
  };
  const polled = usePoll(`${page} ${find}`, 1_000, read);
  const { children = [], listed, isCut, isPartial } = polled.data ?? {};
  const { count, pages = 0 } = polled.latest ?? {};
  return (
    <section aria-label="Children">
      <h3>
        {find && listed !== undefined && `${isCut ? 'Over ' : ''}${listed.toLocaleString()} of `}
        {count !== undefined && counted(count, 'child', 'children')}{' '}
        {current !== path && (
          <>
            of <PathLink path={path} />
          </>
        )}
      </h3>
      <div class="bar">
        <Filter label="Part of a name" />
        <Pager pages={pages} />
      </div>
      <Trouble of={polled} />
      {isPartial && (
        <p class="notice amber">Only the oldest children could be read and searched in time. Reach the others by their paths.</p>
      )}
      {isCut && !isPartial && <p class="muted">The pages end after {listed?.toLocaleString()} names. A search covers all.</p>}
      <ul class="children">
        {children.map(({ name, stat }) => (
          <li key={name} aria-current={joinPath(path, name) === current}>
            <a href={linkTo('tree', { ...(stat?.numChildren === 0 && query), path: joinPath(path, name) })}>
              <bdi>{name}</bdi>
            </a>
            <small>{stat === null ? 'gone, or not readable' : hintOf(stat)}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}

function hintOf({ numChildren, dataLength, ephemeralOwner }: ZnodeStat): string {
  const hints = [ephemeralOwner && 'ephemeral', numChildren && counted(numChildren, 'child', 'children'), dataLength && size(dataLength)];
  return hints.filter(Boolean).join(' · ');
}
