/** The page's address. It holds all that a reload or a shared link must show again. */
import { useEffect, useState } from 'preact/hooks';
import type { Query } from './api.js';

export interface Address {
  readonly view: string;
  readonly query: Query;
}

/** Returns the address of a view. It leaves out parameters without a value. */
export function linkTo(view: string, query: Query = {}): string {
  const given = Object.entries(query).flatMap(([name, value]) => (value ? [[name, value]] : []));
  return `#${view}?${new URLSearchParams(given)}`.replace(/\?$/, '').replaceAll('%2F', '/');
}

export function useAddress(): Address {
  const [, setHash] = useState(location.hash);
  useEffect(() => {
    const follow = (): void => setHash(location.hash);
    addEventListener('hashchange', follow);
    follow();
    return () => removeEventListener('hashchange', follow);
  }, []);
  return presentAddress();
}

/** Changes some parameters, without a step for the browser's Back. */
export function amendAddress(changes: Query): void {
  const { view, query } = presentAddress();
  history.replaceState(null, '', linkTo(view, { ...query, ...changes }));
  dispatchEvent(new HashChangeEvent('hashchange'));
}

function presentAddress(): Address {
  const [, view = '', query] = /^#(\w*)\??(.*)$/s.exec(location.hash) ?? [];
  return { view, query: Object.fromEntries(new URLSearchParams(query)) };
}
