/** The small parts that all views share. */
import { type ComponentChildren, createContext, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { JobRun } from '../../src/answers/coordination.js';
import { linkTo } from './address.js';
import type { Polled } from './api.js';
import { localTime, relative, sentence } from './words.js';

/** The things that every view may need. `nowMs` is the host's time, not the browser's. */
export const Shared = createContext({ mayChange: false, nowMs: 0 });

export function PathLink({ path, children = path }: { readonly path: string; readonly children?: ComponentChildren }): JSX.Element {
  return (
    <a href={linkTo('tree', { path })}>
      <bdi>{children}</bdi>
    </a>
  );
}

export function JobLink({ path, children }: { readonly path: string; readonly children: ComponentChildren }): JSX.Element {
  return (
    <a href={linkTo('jobs', { path })}>
      <bdi>{children}</bdi>
    </a>
  );
}

export function SessionLink({ id, children }: { readonly id: string; readonly children?: ComponentChildren }): JSX.Element {
  return (
    <a href={linkTo('sessions', { find: id })}>
      <bdi>{children || id}</bdi>
    </a>
  );
}

export function When({ atMs }: { readonly atMs: number }): JSX.Element {
  return <time title={localTime(atMs)}>{relative(atMs, useContext(Shared).nowMs)}</time>;
}

export type Tone = 'blue' | 'green' | 'amber' | 'red' | 'muted';

export function Badge({ tone, children }: { readonly tone: Tone; readonly children: ComponentChildren }): JSX.Element {
  return <span class={`badge ${tone}`}>{children}</span>;
}

/** Says why an answer is missing or old. */
export function Trouble({ of: { data, error, again } }: { readonly of: Polled<unknown> }): JSX.Element | null {
  if (error === undefined) return data === undefined ? <p class="muted">Reading…</p> : null;
  return (
    <p class="notice red" role="alert">
      {sentence(error)} {data !== undefined && 'This is the last answer.'}
      {error.status === 401 && (
        <button type="button" onClick={again}>
          Log in
        </button>
      )}
    </p>
  );
}

interface TableProps<Row> {
  readonly rows: readonly Row[];
  readonly keyOf: (row: Row) => string | number;
  /** The cells of a row, by their headings. */
  readonly columns: Readonly<Record<string, (row: Row) => ComponentChildren>>;
}

/** A table. On a narrow screen each row becomes a card, in which the cells have labels. */
export function Table<Row>({ rows, keyOf, columns }: TableProps<Row>): JSX.Element {
  const entries = Object.entries(columns);
  return (
    <table>
      <thead>
        <tr>
          {entries.map(([heading]) => (
            <th key={heading} scope="col">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={keyOf(row)}>
            {entries.map(([heading, cell]) => (
              <td key={heading} data-label={heading}>
                <div>{cell(row)}</div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Facts by their names. One without a value is left out. */
export function Facts({ of }: { readonly of: Readonly<Record<string, ComponentChildren>> }): JSX.Element {
  return (
    <dl class="facts">
      {Object.entries(of).map(
        ([name, value]) =>
          value && (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  );
}

/** The error of a job's run or of a task. */
export function Failure({ of: { error, cause, stack } }: { readonly of: Pick<JobRun, 'error' | 'cause' | 'stack'> }): JSX.Element {
  const lines = [error, ...(cause?.split('\n').map((line) => `caused by ${line}`) ?? [])].filter((line) => line !== undefined);
  return (
    <>
      {lines.length > 0 && <pre>{lines.join('\n')}</pre>}
      {stack !== undefined && (
        <details>
          <summary>Stack</summary>
          <pre>{stack}</pre>
        </details>
      )}
    </>
  );
}
