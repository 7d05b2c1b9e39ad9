/**
 * One znode and a page of its children. It sets no watch: it reads the Stat each second, and the
 * rest when the Stat says that it has changed.
 */
import { joinPath, parentOf } from '@quorate/protocol';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Children, Znode, ZnodeStat } from '../../src/answers/tree.js';
import { linkTo } from './address.js';
import { get, usePoll } from './api.js';
import { asHex, asJson, asText, fromBase64 } from './data-forms.js';
import { Badge, PathLink, SessionLink, Trouble, When } from './parts.js';
import { TreeActions } from './tree-actions.js';
import { counted, localTime, size } from './words.js';

/** The time after which the children are read again for their own Stats. */
const CHILDREN_REST_MS = 5_000;

export function TreeView({ path }: { readonly path: string }): JSX.Element {
  const read = async (last: Znode | undefined): Promise<Znode> => ({
    base64: last?.base64,
    isNull: last?.isNull,
    ...(await get<Znode>('znode', { path, mzxid: last?.stat.mzxid })),
  });
  const polled = usePoll(path, 1_000, read);
  // The previous znode stays until this one is read, so that a list keeps its page and its focus.
  const shown = useRef<Znode | undefined>(undefined);
  if (polled.data !== undefined || polled.error !== undefined)
    shown.current = [403, 404].includes(polled.error?.status ?? 0) ? undefined : polled.data;
  const znode = shown.current;
  // A leaf is shown among its siblings.
  const directory = znode && (znode.stat.numChildren > 0 ? znode.path : parentOf(znode.path));
  return (
    <>
      <Address path={path} directory={directory} />
      {(znode === undefined || polled.error) && <Trouble of={{ ...polled, data: znode }} />}
      {znode !== undefined && directory !== undefined && (
        <div class="tree">
          <ChildList key={directory} path={directory} znode={znode} />
          <section aria-label="Znode">
            <TreeActions key={znode.path} znode={znode} onChanged={polled.again} />
            <Data key={`data of ${znode.path}`} base64={znode.base64 ?? ''} isNull={znode.isNull === true} />
            <Facts znode={znode} />
          </section>
        </div>
      )}
    </>
  );
}

function Address({ path, directory }: { readonly path: string; readonly directory: string | undefined }): JSX.Element {
  const heading = useRef<HTMLHeadingElement>(null);
  const [typed, setTyped] = useState(path);
  useLayoutEffect(() => setTyped(path), [path]);
  useLayoutEffect(() => {
    // The link that led here is gone, and the keyboard would have to begin at the top again.
    if (document.activeElement === document.body) heading.current?.focus();
  }, [directory]);
  const go = (event: Event): void => {
    event.preventDefault();
    location.hash = linkTo('tree', { path: `/${typed.split('/').filter(Boolean).join('/')}` });
  };
  const names = path.split('/').filter(Boolean);
  return (
    <div class="bar">
      <h2 class="crumbs" ref={heading} tabIndex={-1}>
        <PathLink path="/">root</PathLink>
        {names.map((name, index) => (
          <span key={index}>
            {' / '}
            <PathLink path={`/${names.slice(0, index + 1).join('/')}`}>{name}</PathLink>
          </span>
        ))}
      </h2>
      <form onSubmit={go}>
        <input
          aria-label="Path"
          spellcheck={false}
          autocapitalize="off"
          value={typed}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        />
        <button type="submit">Go</button>
      </form>
    </div>
  );
}

function ChildList({ path, znode }: { readonly path: string; readonly znode: Znode }): JSX.Element {
  const [cursors, setCursors] = useState<readonly string[]>([]);
  const cursor = cursors.at(-1);
  const pzxid = useRef<string | undefined>(undefined);
  pzxid.current = znode.path === path ? znode.stat.pzxid : undefined;
  type Listing = Children & { readonly pzxid: string | undefined; readonly atMs: number };
  const read = async (last: Listing | undefined): Promise<Listing> => {
    const asked = { pzxid: pzxid.current, atMs: performance.now() };
    if (last !== undefined && last.pzxid === asked.pzxid && asked.atMs - last.atMs < CHILDREN_REST_MS) return last;
    return { ...asked, ...(await get<Children>('children', { path, cursor })) };
  };
  const polled = usePoll(cursor ?? '', 1_000, read);
  const { children = [], next = null, count } = polled.data ?? {};
  return (
    <section aria-label="Children">
      <div class="bar">
        <h3>
          {count !== undefined && counted(count, 'child', 'children')}{' '}
          {znode.path !== path && (
            <>
              of <PathLink path={path} />
            </>
          )}
        </h3>
        {(cursor !== undefined || next !== null) && (
          <span>
            <button type="button" aria-disabled={cursor === undefined} onClick={() => setCursors(cursors.slice(0, -1))}>
              Previous
            </button>{' '}
            <small>page {cursors.length + 1}</small>{' '}
            <button type="button" aria-disabled={next === null} onClick={() => next !== null && setCursors([...cursors, next])}>
              Next
            </button>
          </span>
        )}
      </div>
      <Trouble of={polled} />
      <ul class="children">
        {children.map(({ name, stat: child }) => (
          <li key={name} aria-current={joinPath(path, name) === znode.path}>
            <PathLink path={joinPath(path, name)}>{name}</PathLink>
            <small>{child === null ? 'not readable' : hintOf(child)}</small>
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

function Data({ base64, isNull }: { readonly base64: string; readonly isNull: boolean }): JSX.Element {
  const [chosen, setChosen] = useState('');
  const forms = useMemo(() => {
    const bytes = fromBase64(base64);
    const text = asText(bytes);
    const json = text === undefined ? undefined : asJson(text);
    const all = { JSON: json && (() => json), Text: text && (() => text), Hex: () => asHex(bytes, true) };
    return Object.entries(all).flatMap(([name, show]) => (show ? [{ name, show }] : []));
  }, [base64]);
  const form = forms.find(({ name }) => name === chosen) ?? forms[0];
  const shown = useMemo(() => form?.show(), [form]);
  if (base64 === '') return <p class="empty">Its data is {isNull ? 'null' : 'empty'}.</p>;
  return (
    <>
      <p class="forms">
        {forms.map(({ name }) => (
          <button key={name} type="button" aria-pressed={name === form?.name} onClick={() => setChosen(name)}>
            {name}
          </button>
        ))}
      </p>
      <pre class={`data ${form?.name}`} role="region" aria-label="Data" tabIndex={0}>
        {shown}
      </pre>
    </>
  );
}

const PERMISSIONS: Readonly<Record<string, string>> = { c: 'create', d: 'delete', r: 'read', w: 'write', a: 'admin' };

function Facts({ znode: { stat, acl } }: { readonly znode: Znode }): JSX.Element {
  const moment = (atMs: number, zxid: string): ComponentChildren =>
    atMs === 0 ? (
      'with the ensemble'
    ) : (
      <>
        {localTime(atMs)}, <When atMs={atMs} /> <small>txn {zxid}</small>
      </>
    );
  const facts: Record<string, ComponentChildren> = {
    Size: size(stat.dataLength),
    Created: moment(stat.ctime, stat.czxid),
    Changed: stat.mzxid === stat.czxid ? 'never' : moment(stat.mtime, stat.mzxid),
    Versions: `${stat.version} of the data, ${stat.cversion} of the children, ${stat.aversion} of the ACL`,
    Lives:
      stat.ephemeralOwner === null ? (
        'independently of sessions'
      ) : (
        <>
          as long as session <SessionLink id={stat.ephemeralOwner} />
        </>
      ),
    Access: acl.map(({ scheme, id, permissions }) => (
      <p key={`${scheme}:${id}:${permissions}`}>
        <Badge tone="muted">{scheme === 'world' ? 'anyone' : `${scheme} ${scheme === 'digest' ? id.replace(/:x$/, '') : id}`}</Badge> may{' '}
        {permissions.length === 5 ? 'do everything' : [...permissions].map((letter) => PERMISSIONS[letter]).join(', ') || 'do nothing'}
      </p>
    )),
  };
  return (
    <dl>
      {Object.entries(facts).map(([term, fact]) => (
        <div key={term}>
          <dt>{term}</dt>
          <dd>{fact}</dd>
        </div>
      ))}
    </dl>
  );
}
