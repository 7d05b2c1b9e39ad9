/** The routes that read and change znodes. */
import type { Zxid } from '@quorate/protocol';
import { badRequest } from '../api-error.js';
import { countNow, createChild, deleteSubtree, writeData } from '../tree/changes.js';
import { exportSubtree } from '../tree/export-subtree.js';
import { importSubtree } from '../tree/import-subtree.js';
import { bytesIn, readZnode, statOf } from '../tree/znodes.js';
import { type ApiCall, flagIn, noResult, optionalText, pageIn, pathIn, type Routes, wholeIn } from './api-call.js';

/** The limits of an export and an import. They are held in the memory of the host. */
const ZNODES_MAX = 100_000;
const EXPORT_BYTES_MAX = 16 * 2 ** 20;

/**
 * The routes for GET. Each takes a `path`.
 *
 * - `znode` optionally takes the `mzxid` of the data that the caller has.
 * - `children` optionally takes `find`, and a `cursor` or a `page`. It answers up to 50 children,
 *   sorted by character codes. After `isPartial`, a `next` leads to the status 503.
 */
export const treeReads: Routes = [
  ['znode', (call) => call.inspector().read((reader) => readZnode(reader, pathIn(call), optionalText(call, 'mzxid')))],
  ['children', children],
  ['count', (call) => call.inspector().read(({ client, options }) => countNow(client, pathIn(call), options))],
  ['export', exportRoute],
];

/**
 * The routes for POST. Each takes a `path`.
 *
 * - `set` takes a `version`, and `text`, `base64` or `"isNull": true`. It optionally takes the
 *   `mzxid` that the znode must still have, and answers the new `stat`.
 * - `create` takes the data as `set` does. The znode gets the ACL of its parent.
 * - `delete` takes `znodes`, the most that it may delete, and answers `deleted`. It optionally
 *   takes an `mzxid`, and the `zxid` of `count`, after which nothing may have been created or
 *   changed.
 * - `import` takes a `subtree`, and optionally `overwrite`, `dryRun` and the `plan` of a dry run.
 *
 * If the `zxid` or the `plan` refuses a change, the page offers to make it anyway.
 */
export const treeChanges: Routes = [
  ['set', set],
  ['create', create],
  ['delete', deleteRoute],
  ['import', importRoute],
];

function children(call: ApiCall): Promise<object> {
  const query = { find: optionalText(call, 'find'), cursor: optionalText(call, 'cursor'), page: pageIn(call) };
  const inspector = call.inspector();
  return inspector.read((reader) => inspector.children.page(reader, pathIn(call), query));
}

async function exportRoute(call: ApiCall): Promise<object> {
  const hasPages = await call.inspector().read((reader) => reader.isSureOfPages());
  const options = { znodesMax: ZNODES_MAX, bytesMax: EXPORT_BYTES_MAX, keepsDigests: false, hasPages, signal: call.signal };
  return call.inspector().use(async (client) => exportSubtree(client, pathIn(call), { ...options, outer: await call.inspector().outer() }));
}

function set(call: ApiCall): Promise<object> {
  const [path, data, seen] = [pathIn(call), dataIn(call), { version: wholeIn(call, 'version'), mzxid: zxidIn(call, 'mzxid') }];
  if (seen.version === -1) throw badRequest('version must be that of the znode: -1 would switch the check off');
  return call.inspector().change(async (client) => {
    await client.sync();
    return { stat: statOf(await writeData(client, path, data, seen)) };
  });
}

function create(call: ApiCall): Promise<object> {
  const [path, data] = [pathIn(call), dataIn(call)];
  return call.inspector().change((client) => createChild(client, path, data).then(noResult));
}

function deleteRoute(call: ApiCall): Promise<object> {
  const deletion = { znodesMax: wholeIn(call, 'znodes'), mzxid: zxidIn(call, 'mzxid'), zxid: zxidIn(call, 'zxid') };
  return call.inspector().change((client) => deleteSubtree(client, pathIn(call), deletion));
}

function importRoute(call: ApiCall): Promise<object> {
  const flags = { overwrite: flagIn(call, 'overwrite'), dryRun: flagIn(call, 'dryRun') };
  const options = { ...flags, znodesMax: ZNODES_MAX, plan: optionalText(call, 'plan') };
  return call.inspector().change((client) => importSubtree(client, pathIn(call), call.fields.subtree, options));
}

function dataIn(call: ApiCall): Uint8Array | null {
  const { fields } = call;
  const isNull = flagIn(call, 'isNull');
  if (isNull === (fields.text !== undefined || fields.base64 !== undefined))
    throw badRequest('the body must have "text" or "base64", or else "isNull": true');
  return isNull ? null : bytesIn(fields, 'the body');
}

function zxidIn({ fields }: ApiCall, name: string): Zxid | undefined {
  const given = fields[name];
  if (given === undefined) return undefined;
  if (typeof given === 'string' && /^0x[\da-f]{1,16}$/i.test(given)) return Number(given) as Zxid;
  throw badRequest(`${name} must be a zxid as the API gives it, like "0x100000002"`);
}
