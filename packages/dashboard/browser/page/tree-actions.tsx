/** Editing, deleting, exporting and importing at a znode. */
import { parentOf } from '@quorate/protocol';
import { diffLines } from 'diff/lib/diff/line.js';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Imported, Subtree, Znode } from '../../src/answers/tree.js';
import { parseExport } from '../../src/tree/parse-export.js';
import { linkTo } from './address.js';
import { get, post, usePoll } from './api.js';
import { editable, fromBase64, toBase64 } from './data-forms.js';
import { Change, Dialog } from './dialogs.js';
import { counted, sentence } from './words.js';

interface Props {
  readonly znode: Znode;
  readonly onChanged: () => void;
}

export function TreeActions({ znode, onChanged }: { readonly znode: Znode; readonly onChanged: () => void }): JSX.Element {
  const [note, setNote] = useState('');
  const save = (): void => {
    setNote('Exporting…');
    download(znode.path).then(setNote, (error) => setNote(sentence(error)));
  };
  return (
    <div class="actions">
      <Change label="Edit…">
        <Edit znode={znode} onChanged={onChanged} />
      </Change>
      <button type="button" onClick={save}>
        Export
      </button>
      <Change label="Import…">
        <Import znode={znode} onChanged={onChanged} />
      </Change>
      {znode.path !== '/' && (
        <Change label="Delete…">
          <Delete znode={znode} onChanged={onChanged} />
        </Change>
      )}
      <output>{note}</output>
    </div>
  );
}

/** Saves a subtree as a file, and returns what it has and lacks. */
async function download(path: string): Promise<string> {
  const subtree = await get<Subtree>('export', { path }, null);
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([JSON.stringify(subtree, null, 1)], { type: 'application/json' }));
  link.download = `${path.split('/').at(-1) || 'root'}.json`;
  link.click();
  URL.revokeObjectURL(link.href);
  const { znodes, ephemerals, unreadable } = subtree;
  const lacks = [
    ephemerals && counted(ephemerals, 'ephemeral'),
    unreadable && `${counted(unreadable.length, 'subtree')} that ACLs hide`,
  ].filter(Boolean);
  return `Exported ${counted(znodes.length, 'znode')}${lacks.length === 0 ? '' : `, without ${lacks.join(' and ')}`}.`;
}

function Edit({ znode: shown }: Props): JSX.Element {
  const { data: znode = shown } = usePoll('', 1_000, () => get<Znode>('znode', { path: shown.path }));
  const baseOf = ({ stat, base64 = '', isNull = false }: Znode) => ({
    ...editable(fromBase64(base64)),
    isNull,
    version: stat.version,
    mzxid: stat.mzxid,
  });
  const [base, setBase] = useState(() => baseOf(znode));
  const [text, setText] = useState(base.text);
  const [prefersNull, setPrefersNull] = useState(base.isNull);
  const isNull = text === '' && prefersNull;
  const isChanged = text !== base.text || isNull !== base.isNull;
  const rebase = (): void => {
    const newer = baseOf(znode);
    if (newer.isHex !== base.isHex) setText(newer.text);
    setBase(newer);
  };
  const save = async (): Promise<unknown> =>
    post('set', { path: znode.path, ...(isNull ? { isNull } : { base64: toBase64(base.toBytes(text)) }), version: base.version });
  return (
    <Dialog title={`Edit ${znode.path}`} verb={isChanged ? 'Save' : undefined} act={save}>
      <textarea
        aria-label={base.isHex ? 'New data in hex' : 'New data'}
        rows={10}
        spellcheck={false}
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
      />
      {text === '' && (
        <label>
          <input type="checkbox" checked={prefersNull} onChange={({ currentTarget }) => setPrefersNull(currentTarget.checked)} /> Null
          instead of empty data
        </label>
      )}
      <p class="muted">
        {base.isHex && 'The bytes are hexadecimal. '}It is saved only if the znode still has version {base.version}.
      </p>
      {znode.stat.mzxid !== base.mzxid && (
        <p class="notice amber">
          Somebody has changed it meanwhile.{' '}
          <button type="button" onClick={rebase}>
            Compare with version {znode.stat.version}
          </button>
        </p>
      )}
      {isChanged && <Diff before={comparable(base.text, base.isNull)} after={comparable(text, isNull)} />}
    </Dialog>
  );
}

/** Returns the text for a diff, in which null and empty data must differ. */
function comparable(text: string, isNull: boolean): string {
  return text || (isNull ? '(null)' : '(empty)');
}

/** The time for finding a short diff, and the unchanged lines that are shown around a change. */
const DIFF_MS_MAX = 100;
const CONTEXT_LINES = 2;

function Diff({ before, after }: { readonly before: string; readonly after: string }): JSX.Element {
  const changes = diffLines(before, after, { timeout: DIFF_MS_MAX }) ?? [
    { value: before, removed: true, added: false },
    { value: after, removed: false, added: true },
  ];
  return (
    <pre class="data diff" role="region" aria-label="Difference" tabIndex={0}>
      {changes.map(({ value, added, removed }, index) => {
        const lines = value.replace(/\n$/, '').split('\n');
        if (!added && !removed && lines.length > 2 * CONTEXT_LINES + 1) lines.splice(CONTEXT_LINES, lines.length - 2 * CONTEXT_LINES, '…');
        const Tag = added ? 'ins' : removed ? 'del' : 'span';
        return <Tag key={index}>{lines.map((line) => `${added ? '+' : removed ? '−' : ' '} ${line}\n`).join('')}</Tag>;
      })}
    </pre>
  );
}

function Delete({ znode: { path } }: Props): JSX.Element {
  const [count, setCount] = useState<number | Error | undefined>(undefined);
  const recount = (): void => void get<{ znodes: number }>('count', { path }).then(({ znodes }) => setCount(znodes), setCount);
  useEffect(recount, []);
  const remove = async (): Promise<void> => {
    await post('delete', { path, znodes: count }).catch((error) => {
      recount();
      throw error;
    });
    location.hash = linkTo('tree', { path: parentOf(path) });
  };
  const amount = typeof count === 'number' ? counted(count, 'znode') : undefined;
  return (
    <Dialog title={`Delete ${path}`} verb={amount && `Delete ${amount}`} act={remove}>
      <p>{count instanceof Error ? sentence(count) : amount ? `This deletes ${amount} for good. An export keeps a copy.` : 'Counting…'}</p>
    </Dialog>
  );
}

function Import({ znode }: Props): JSX.Element {
  const [path, setPath] = useState(znode.path);
  const [file, setFile] = useState<File | undefined>(undefined);
  const [plan, setPlan] = useState<(Imported & { readonly path: string; readonly file: File; readonly subtree: unknown }) | undefined>(
    undefined,
  );
  const isPlanned = plan?.path === path && plan.file === file;
  const act = async (): Promise<unknown> => {
    if (file === undefined) throw new Error('choose a file');
    if (!isPlanned) {
      const subtree = parseExport(new Uint8Array(await file.arrayBuffer()), 'the file');
      setPlan({ ...(await post<Imported>('import', { path, subtree, dryRun: true })), path, file, subtree });
      return false;
    }
    await post('import', { path, subtree: plan.subtree, overwrite: plan.changed > 0 }).finally(() => setPlan(undefined));
    location.hash = linkTo('tree', { path });
    return true;
  };
  return (
    <Dialog title="Import a subtree" verb={isPlanned ? 'Import' : 'Compare'} act={act}>
      <label>
        File of an export{' '}
        <input type="file" accept=".json,application/json" onChange={({ currentTarget }) => setFile(currentTarget.files?.[0])} />
      </label>
      <label>
        Path of its top <input spellcheck={false} value={path} onInput={({ currentTarget }) => setPath(currentTarget.value)} />
      </label>
      {isPlanned && (
        <p role="status">
          This creates {counted(plan.created, 'znode')}, overwrites {plan.changed.toLocaleString()}, and leaves{' '}
          {plan.unchanged.toLocaleString()} as they are.
        </p>
      )}
    </Dialog>
  );
}
