/** The filter and the pages of a long list. Both stand in the address. */
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { PAGE_NUMBER } from '../../src/paging.js';
import { amendAddress, useAddress } from './address.js';

/** The pause in typing after which a filter applies. Each one may cost the servers a search. */
const TYPING_MS = 200;

/** A field for the parameter `find`. A new text leads to the first page. */
export function Filter({ label }: { readonly label: string }): JSX.Element {
  const { find = '' } = useAddress().query;
  const [typed, setTyped] = useState(find);
  useLayoutEffect(() => setTyped(find), [find]);
  useEffect(() => {
    if (typed === find) return;
    const timer = setTimeout(() => amendAddress({ find: typed, page: undefined }), TYPING_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={label}
      spellcheck={false}
      autocapitalize="off"
      value={typed}
      onInput={({ currentTarget }) => setTyped(currentTarget.value)}
    />
  );
}

/** Returns the page that a parameter of the address names. The first is 1. */
export function usePage(parameter = 'page'): number {
  const given = useAddress().query[parameter] ?? '';
  return PAGE_NUMBER.test(given) ? Number(given) : 1;
}

export function Pager({ parameter = 'page', pages }: { readonly parameter?: string; readonly pages: number }): JSX.Element | null {
  const page = usePage(parameter);
  const step = (label: string, to: number, isPossible: boolean): JSX.Element => (
    <button
      type="button"
      aria-disabled={!isPossible}
      onClick={() => isPossible && amendAddress({ [parameter]: to > 1 ? String(to) : undefined })}
    >
      {label}
    </button>
  );
  if (pages <= 1 && page === 1) return null;
  return (
    <span class="pager">
      {step('Previous', Math.min(page - 1, pages), page > 1)}{' '}
      <small>
        page {page.toLocaleString()} of {Math.max(1, pages).toLocaleString()}
      </small>{' '}
      {step('Next', page + 1, page < pages)}
    </span>
  );
}
