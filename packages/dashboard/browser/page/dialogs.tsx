/**
 * The dialog in which every change is confirmed. It belongs to the page and not to its button, so
 * it shows and does what was true when it opened, and only its user closes it.
 */
import { type ComponentChildren, createContext, type JSX } from 'preact';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Shared } from './parts.js';
import { sentence } from './words.js';

/** The function that shows a dialog, or none. */
const Show = createContext((_dialog: JSX.Element | undefined): void => {});

export function Dialogs({ children }: { readonly children: ComponentChildren }): JSX.Element {
  const [dialog, show] = useState<JSX.Element | undefined>(undefined);
  return (
    <Show.Provider value={show}>
      {children}
      {dialog}
    </Show.Provider>
  );
}

/** A question, with the label of the button that says yes. */
export type Question = readonly [text: string, yes: string];

const DISCARD: Question = ['What you have typed is not saved.', 'Discard it'];

interface DialogProps {
  readonly title: string;
  /** The label of the button that acts. Without it, the dialog can only be closed. */
  readonly verb: string | undefined;
  /** Acts. The dialog then closes, unless this resolves to false or rejects. */
  readonly act: () => Promise<unknown>;
  /** The question that comes before the act. */
  readonly doubt?: Question | undefined;
  /** True if closing would lose what the user has typed. */
  readonly hasDraft?: boolean;
  readonly children: ComponentChildren;
}

export function Dialog({ title, verb, act, doubt, hasDraft = false, children }: DialogProps): JSX.Element {
  const show = useContext(Show);
  const dialog = useRef<HTMLDialogElement>(null);
  const [state, setState] = useState<'busy' | 'leaving' | 'doubting' | Error | undefined>(undefined);
  const close = (): void => dialog.current?.close();
  const run = async (): Promise<void> => {
    setState('busy');
    try {
      if ((await act()) !== false) close();
      setState(undefined);
    } catch (error) {
      setState(error as Error);
    }
  };
  const submit = (): void => {
    if (state === 'busy') return;
    if (doubt === undefined) void run();
    else setState('doubting');
  };
  const leave = (event: Event): void => {
    event.preventDefault();
    if (state === 'busy') return;
    if (hasDraft) setState('leaving');
    else close();
  };
  useLayoutEffect(() => dialog.current?.showModal(), []);
  useLayoutEffect(() => {
    const ended = new AbortController();
    // A browser does not let a page prevent the `cancel` of a second Escape.
    addEventListener('keydown', (event) => event.key === 'Escape' && !event.isComposing && leave(event), ended);
    addEventListener('popstate', leave, ended);
    if (hasDraft) addEventListener('beforeunload', (event) => event.preventDefault(), ended);
    return () => ended.abort();
  });
  const [question, yes] = state === 'leaving' ? [DISCARD, close] : state === 'doubting' ? [doubt, run] : [];
  return (
    <dialog
      ref={dialog}
      aria-label={title}
      onClose={() => show(undefined)}
      onInput={() => setState((old) => (old === 'busy' ? old : undefined))}
      onCancel={leave}
    >
      <h2>
        <bdi>{title}</bdi>
      </h2>
      <div inert={state === 'busy'}>{children}</div>
      <footer onClickCapture={dropSecondClick}>
        <button type="button" disabled={state === 'busy'} onClick={leave}>
          Close
        </button>
        {verb !== undefined && (
          <button type="button" class="primary" aria-busy={state === 'busy'} onClick={submit}>
            {state === 'busy' ? 'Working…' : verb}
          </button>
        )}
        {state instanceof Error && (
          <p class="notice red" role="alert">
            {sentence(state)}
          </p>
        )}
        {question !== undefined && (
          <p class="notice amber" role="alert">
            {question[0]}
            <button type="button" onClick={() => void yes?.()}>
              {question[1]}
            </button>
          </p>
        )}
      </footer>
    </dialog>
  );
}

/** The second half of a double click would confirm what the first has only begun to show. */
function dropSecondClick(event: MouseEvent): void {
  if (event.detail > 1) event.stopPropagation();
}

/** A button that opens a dialog. A caller who may change nothing does not see it. */
export function Change({ label, children }: { readonly label: string; readonly children: JSX.Element }): JSX.Element | null {
  const show = useContext(Show);
  if (!useContext(Shared).mayChange) return null;
  return (
    <button type="button" onClick={() => show(children)}>
      {label}
    </button>
  );
}

interface OrderProps {
  /** The label of the button, and of the one that confirms. */
  readonly verb: string;
  readonly title: string;
  readonly act: () => Promise<unknown>;
  /** The consequences. */
  readonly children: ComponentChildren;
}

/** A change that needs only a confirmation. */
export function Order({ verb, title, act, children }: OrderProps): JSX.Element {
  return (
    <Change label={`${verb}…`}>
      <Dialog title={title} verb={verb} act={act}>
        <p>{children}</p>
      </Dialog>
    </Change>
  );
}
