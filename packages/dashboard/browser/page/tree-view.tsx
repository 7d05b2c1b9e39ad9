/** One znode, and a page of its children. */
import { parentOf } from '@quorate/protocol';
import { type ComponentChildren, Fragment, type JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Znode } from '../../src/answers/tree.js';
import { linkTo } from './address.js';
import { ChildList } from './child-list.js';
import { asHex, asText, fromBase64 } from './data-forms.js';
import { asJson } from './json-text.js';
import { Badge, PathLink, SessionLink, Trouble, When } from './parts.js';
import { TreeActions } from './tree-actions.js';
import { useZnode } from './use-znode.js';
import { localTime, size } from './words.js';

export function TreeView({ path }: { readonly path: string }): JSX.Element {
  const polled = useZnode(path);
  const znode = [403, 404].includes(polled.error?.status ?? 0) ? undefined : polled.data;
  // A leaf is shown among its siblings. They stay while it is read, so that they keep the focus.
  const listed = useRef<string | undefined>(undefined);
  if (znode !== undefined) listed.current = znode.stat.numChildren > 0 ? path : parentOf(path);
  else if (polled.error !== undefined || listed.current !== parentOf(path)) listed.current = undefined;
  const directory = listed.current;
  const section = useRef<HTMLElement>(null);
  // On a narrow screen, the link that led here may be far below the znode.
  useLayoutEffect(() => void section.current?.scrollIntoView({ block: 'nearest' }), [path]);
  return (
    <>
      <Address path={path} directory={directory} />
      <div class="tree">
        <section aria-label="Znode" ref={section}>
          <Trouble of={{ ...polled, data: znode }} />
          {znode !== undefined && (
            <Fragment key={path}>
              <TreeActions znode={znode} onChanged={polled.again} />
              <Data base64={znode.base64 ?? ''} isNull={znode.isNull === true} />
              <Facts znode={znode} />
            </Fragment>
          )}
        </section>
        {directory !== undefined && (
          <ChildList key={directory} path={directory} current={path} pzxid={directory === path ? znode?.stat.pzxid : undefined} />
        )}
      </div>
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
  }, [path, directory]);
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
