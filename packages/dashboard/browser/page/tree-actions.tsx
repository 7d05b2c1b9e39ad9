/** The changes at a znode, and its export. */
import { joinPath, parentOf } from '@quorate/protocol';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Count, Imported, Subtree, Znode } from '../../src/answers/tree.js';
import { parseExport } from '../../src/tree/parse-export.js';
import { amendAddress, linkTo } from './address.js';
import { type CallError, get, post } from './api.js';
import { Change, Dialog, type Question } from './dialogs.js';
import { Edit } from './edit-dialog.js';
import { counted, sentence } from './words.js';

interface Props {
  readonly znode: Znode;
  readonly onChanged: () => void;
}

export function TreeActions(props: Props): JSX.Element {
  const { path, stat, isReserved } = props.znode;
  return (
    <div class="actions">
      <Change label="Edit…">
        <Edit {...props} />
      </Change>
      {!isReserved && stat.ephemeralOwner === null && (
        <Change label="New child…">
          <NewChild {...props} />
        </Change>
      )}
      {!isReserved && (
        <Change label="Import…">
          <Import {...props} />
        </Change>
      )}
      {!isReserved && path !== '/' && (
        <Change label="Delete…">
          <Delete {...props} />
        </Change>
      )}
      <Export path={path} label="Export" />
    </div>
  );
}

function Export({ path, label }: { readonly path: string; readonly label: string }): JSX.Element {
  const [note, setNote] = useState('');
  const save = (): void => {
    setNote('Exporting…');
    download(path).then(setNote, (error) => setNote(sentence(error)));
  };
  return (
    <>
      <button type="button" onClick={save}>
        {label}
      </button>
      <output>{note}</output>
    </>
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

function NewChild({ znode }: Props): JSX.Element {
  const [name, setName] = useState('');
  const [text, setText] = useState('');
  const create = async (): Promise<void> => {
    if (name === '' || name.includes('/') || name !== name.trim())
      throw new Error('give a name without a slash, and without blanks at its ends');
    const path = joinPath(znode.path, name);
    await post('create', { path, text });
    location.hash = linkTo('tree', { path });
  };
  return (
    <Dialog title={`New child of ${znode.path}`} verb="Create" act={create} hasDraft={text !== ''}>
      <label>
        Name <input spellcheck={false} autocapitalize="off" value={name} onInput={({ currentTarget }) => setName(currentTarget.value)} />
      </label>
      <label>
        Value <textarea rows={6} spellcheck={false} value={text} onInput={({ currentTarget }) => setText(currentTarget.value)} />
      </label>
      <p class="muted">It is persistent, and gets the ACL of its parent.</p>
    </Dialog>
  );
}

function unseen(verb: string): Question {
  return ['Znodes have changed here, so this can destroy data that you have not seen.', `${verb} anyway`];
}

function Delete({ znode: { path, stat } }: Props): JSX.Element {
  const [count, setCount] = useState<Count | Error | undefined>(undefined);
  // A subtree whose data changes all the time could otherwise never be deleted.
  const [wasRefused, setRefused] = useState(false);
  const recount = (): Promise<void> => get<Count>('count', { path }).then(setCount, setCount);
  useEffect(() => void recount(), []);
  const { znodes, zxid } = count instanceof Error ? {} : (count ?? {});
  const remove = async (): Promise<void> => {
    await post('delete', { path, znodes, ...(!wasRefused && { zxid, mzxid: stat.mzxid }) }).catch(async (error: CallError) => {
      if (error.status === 409) await recount().then(() => setRefused(true));
      throw error;
    });
    // A leaf was shown among its siblings, whose search and page stay.
    amendAddress({ path: parentOf(path), ...(stat.numChildren > 0 && { find: undefined, page: undefined }) });
  };
  const amount = znodes === undefined ? undefined : counted(znodes, 'znode');
  return (
    <Dialog title={`Delete ${path}`} verb={amount && `Delete ${amount}`} act={remove} doubt={wasRefused ? unseen('Delete') : undefined}>
      <p>{count instanceof Error ? sentence(count) : amount ? `This deletes ${amount} for good.` : 'Counting…'}</p>
      <div class="actions">
        <Export path={path} label="Export first" />
      </div>
    </Dialog>
  );
}

function Import({ znode, onChanged }: Props): JSX.Element {
  const [path, setPath] = useState(znode.path);
  const [file, setFile] = useState<File | undefined>(undefined);
  const [compared, setCompared] = useState<
    (Imported & { readonly path: string; readonly file: File; readonly subtree: unknown }) | undefined
  >(undefined);
  // A subtree whose data changes all the time could otherwise never be overwritten.
  const [wasRefused, setRefused] = useState(false);
  const isCompared = compared?.path === path && compared.file === file;
  const compare = async (chosen: File, isAfterRefusal: boolean): Promise<void> => {
    const subtree = parseExport(new Uint8Array(await chosen.arrayBuffer()), 'the file');
    setCompared({ ...(await post<Imported>('import', { path, subtree, dryRun: true })), path, file: chosen, subtree });
    setRefused(isAfterRefusal);
  };
  const act = async (): Promise<unknown> => {
    if (file === undefined) throw new Error('choose a file');
    if (!isCompared) return compare(file, false).then(() => false);
    const { subtree, plan, changed } = compared;
    await post('import', { path, subtree, ...(wasRefused ? { overwrite: true } : { plan, overwrite: changed > 0 }) }).catch(
      async (error: CallError) => {
        setCompared(undefined);
        if (error.status === 409) await compare(file, true);
        throw error;
      },
    );
    location.hash = linkTo('tree', { path });
    onChanged();
    return true;
  };
  return (
    <Dialog
      title="Import a subtree"
      verb={isCompared ? 'Import' : 'Compare'}
      act={act}
      doubt={isCompared && wasRefused ? unseen('Import') : undefined}
    >
      <label>
        File of an export{' '}
        <input type="file" accept=".json,application/json" onChange={({ currentTarget }) => setFile(currentTarget.files?.[0])} />
      </label>
      <label>
        Path of its top <input spellcheck={false} value={path} onInput={({ currentTarget }) => setPath(currentTarget.value)} />
      </label>
      {isCompared && (
        <p role="status">
          This creates {counted(compared.created, 'znode')}, overwrites {compared.changed.toLocaleString()}, and leaves{' '}
          {compared.unchanged.toLocaleString()} as they are.
        </p>
      )}
    </Dialog>
  );
}
