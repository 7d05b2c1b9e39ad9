/** The edit of a znode's data, which keeps what others change meanwhile. */
import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Znode, ZnodeStat } from '../../src/answers/tree.js';
import { post } from './api.js';
import { type Editable, editable, fromBase64, toBase64 } from './data-forms.js';
import { Dialog, type Question } from './dialogs.js';
import { Diff } from './diff-view.js';
import { jsonFault } from './json-text.js';
import { merge, WHOLE } from './merge.js';
import { useZnode } from './use-znode.js';
import { sentence } from './words.js';

/** The number of clashes that a question names. */
const CLASHES_MAX = 5;

/** Data in a text field. */
interface Content extends Editable {
  readonly isNull: boolean;
}

/** The state of the znode that a save replaces. */
interface Base extends Content {
  readonly stat: ZnodeStat;
}

export function Edit({ znode, onChanged }: { readonly znode: Znode; readonly onChanged: () => void }): JSX.Element {
  const { path } = znode;
  const { data: latest = znode, error } = useZnode(path, znode);
  const [base, setBase] = useState(() => baseOf(znode));
  const [draft, setDraft] = useState<Content>(base);
  const [theirs, setTheirs] = useState<{ readonly before: Base; readonly clashes: readonly string[] } | undefined>(undefined);
  const field = useRef<HTMLTextAreaElement>(null);
  const { text, isHex } = draft;
  const isChanged = comparable(draft) !== comparable(base);
  const compare = (): void => {
    const newer = baseOf(latest);
    const { merged, clashes } = rebased(base, draft, newer);
    setTheirs({ before: base, clashes: [...new Set([...(theirs?.clashes ?? []), ...clashes])] });
    setDraft(merged);
    setBase(newer);
    // The button goes.
    field.current?.focus();
  };
  const save = async (): Promise<void> => {
    const data = text === '' && draft.isNull ? { isNull: true } : { base64: toBase64(draft.toBytes(text)) };
    await post('set', { path, ...data, version: base.stat.version, mzxid: base.stat.mzxid });
    onChanged();
  };
  const doubt = doubtOf(base, draft, theirs?.clashes ?? []);
  return (
    <Dialog title={`Edit ${path}`} verb={isChanged ? 'Save' : undefined} act={save} doubt={doubt} hasDraft={isChanged}>
      <textarea
        ref={field}
        aria-label={isHex ? 'New data in hex' : 'New data'}
        rows={10}
        spellcheck={false}
        value={text}
        onInput={({ currentTarget }) => setDraft({ ...draft, text: currentTarget.value })}
      />
      {text === '' && (
        <label>
          <input
            type="checkbox"
            checked={draft.isNull}
            onChange={({ currentTarget }) => setDraft({ ...draft, isNull: currentTarget.checked })}
          />{' '}
          Null instead of empty data
        </label>
      )}
      <p class="muted">
        {isHex && 'The bytes are hexadecimal. '}It is saved only if the znode is still that of version {base.stat.version}.
      </p>
      {error !== undefined ? (
        <p class="notice amber">{sentence(error)} Your text stays here until you close this.</p>
      ) : (
        latest.stat.mzxid !== base.stat.mzxid && (
          <p class="notice amber">
            Somebody has {latest.stat.czxid === base.stat.czxid ? 'changed it' : 'deleted it and created it again'} meanwhile.
            <button type="button" onClick={compare}>
              Compare with version {latest.stat.version}
            </button>
          </p>
        )
      )}
      {theirs !== undefined && (
        <>
          <h3>Their change{theirs.clashes.length === 0 && ', which your text now has too'}</h3>
          <Diff label="Their change" before={comparable(theirs.before)} after={comparable(base)} />
        </>
      )}
      {isChanged && (
        <>
          <h3>What you save</h3>
          <Diff label="Difference" before={comparable(base)} after={comparable(draft)} />
        </>
      )}
    </Dialog>
  );
}

function baseOf({ stat, base64 = '', isNull = false }: Znode): Base {
  return { ...editable(fromBase64(base64)), isNull, stat };
}

/** Returns the text for a diff, in which null and empty data must differ. */
function comparable({ text, isNull }: Content): string {
  return text || (isNull ? '(null)' : '(empty)');
}

/** Returns the draft with the change from `base` to `newer`. Only texts can be merged. */
function rebased(base: Content, draft: Content, newer: Content): { merged: Content; clashes: readonly string[] } {
  if (comparable(draft) === comparable(base)) return { merged: newer, clashes: [] };
  if (comparable(newer) === comparable(base)) return { merged: draft, clashes: [] };
  if ([base, draft, newer].some(({ isHex, text }) => isHex || text === '')) return { merged: draft, clashes: [WHOLE] };
  const { text, clashes } = merge(base.text, draft.text, newer.text);
  return { merged: { ...newer, text }, clashes };
}

function doubtOf(base: Content, draft: Content, clashes: readonly string[]): Question | undefined {
  const fault = base.isHex || jsonFault(base.text) !== undefined ? undefined : jsonFault(draft.text);
  const places = clashes.slice(0, CLASHES_MAX).join(', ') + (clashes.length > CLASHES_MAX ? ' and more' : '');
  const doubts = [
    places && `The two changes do not fit together, so your text may undo their change of ${places}.`,
    fault && `The znode holds JSON, and your text is no valid JSON: ${fault}.`,
  ].filter(Boolean);
  return doubts.length === 0 ? undefined : [doubts.join(' '), 'Save anyway'];
}
