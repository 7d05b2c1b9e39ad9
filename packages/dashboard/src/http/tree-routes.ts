/** The routes that read and change znodes. */
import { badRequest } from '../api-error.js';
import { exportSubtree } from '../tree/export-subtree.js';
import { importSubtree } from '../tree/import-subtree.js';
import { bytesIn, countSubtree, deleteSubtree, readZnode, statOf, writeData } from '../tree/znodes.js';
import { type ApiCall, flagIn, optionalText, pathIn, type Routes, wholeIn } from './api-call.js';

/** The limits of an export and an import. They are held in the memory of the host. */
const ZNODES_MAX = 100_000;
const EXPORT_BYTES_MAX = 16 * 2 ** 20;

export const treeReads: Routes = [
  ['znode', (call) => call.inspector().read((reader) => readZnode(reader, pathIn(call), optionalText(call, 'mzxid')))],
  ['children', children],
  ['count', countRoute],
  ['export', exportRoute],
];

export const treeChanges: Routes = [
  ['set', set],
  ['delete', (call) => call.inspector().change((client) => deleteSubtree(client, pathIn(call), wholeIn(call, 'znodes')))],
  ['import', importRoute],
];

function children(call: ApiCall): Promise<object> {
  return call.inspector().read((reader) => call.inspector().children.page(reader, pathIn(call), optionalText(call, 'cursor')));
}

function countRoute(call: ApiCall): Promise<object> {
  return call.inspector().read(async ({ client, options }) => ({ znodes: await countSubtree(client, pathIn(call), options) }));
}

async function exportRoute(call: ApiCall): Promise<object> {
  const hasPages = await call.inspector().read((reader) => reader.isSureOfPages());
  const options = { znodesMax: ZNODES_MAX, bytesMax: EXPORT_BYTES_MAX, keepsDigests: false, hasPages, signal: call.signal };
  return call.inspector().use(async (client) => exportSubtree(client, pathIn(call), { ...options, outer: await call.inspector().outer() }));
}

function set(call: ApiCall): Promise<object> {
  const { fields } = call;
  const isNull = flagIn(call, 'isNull');
  if (isNull === (fields.text !== undefined || fields.base64 !== undefined))
    throw badRequest('the body must have "text" or "base64", or else "isNull": true');
  const [path, data, version] = [pathIn(call), isNull ? null : bytesIn(fields, 'the body'), wholeIn(call, 'version')];
  if (version === -1) throw badRequest('version must be that of the znode: -1 would switch the check off');
  return call.inspector().change(async (client) => ({ stat: statOf(await writeData(client, path, data, { version })) }));
}

function importRoute(call: ApiCall): Promise<object> {
  const options = { znodesMax: ZNODES_MAX, overwrite: flagIn(call, 'overwrite'), dryRun: flagIn(call, 'dryRun') };
  return call.inspector().change((client) => importSubtree(client, pathIn(call), call.fields.subtree, options));
}
