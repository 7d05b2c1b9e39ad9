/**
 * Checks the types within a txn that a caller has built. Jute and the tree would store text as
 * zeros, and a missing number as 0. Every txn that `decodeTxn` returns passes.
 */
import { type Acl, OPEN_ACL_UNSAFE } from './acl.js';
import { assert } from './assert.js';
import { OpCode } from './opcode.js';
import { checkSessionId } from './session-id.js';
import type { Txn, TxnHeader } from './txns.js';
import { checkObject, checkString, refuse } from './validator.js';

const NOT_IN_A_MULTI: readonly number[] = [OpCode.multi, OpCode.setACL, OpCode.createSession, OpCode.closeSession];

/** Throws a TypeError that names the first field of a wrong type. */
export function checkTxn(header: TxnHeader, txn: Txn): void {
  checkObject('header', header);
  checkSessionId('header.clientId', header.clientId);
  checkInteger('header.zxid', header.zxid);
  if (!Number.isFinite(header.time)) refuse('header.time', 'a number of milliseconds', header.time);
  checkBody(txn);
  assert(header.type === txn.type, 'header.type must equal txn.type');
}

function checkBody(txn: Txn): void {
  checkObject('txn', txn);
  switch (txn.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      checkString('txn.path', txn.path);
      checkData(txn.data);
      checkAcl(txn.acl);
      if (txn.type === OpCode.createTTL) checkInteger('txn.ttl', txn.ttl);
      return checkInteger('txn.parentCVersion', txn.parentCVersion);
    case OpCode.setData:
      checkString('txn.path', txn.path);
      checkData(txn.data);
      return checkInteger('txn.version', txn.version);
    case OpCode.setACL:
      checkString('txn.path', txn.path);
      checkAcl(txn.acl);
      return checkInteger('txn.version', txn.version);
    case OpCode.delete:
    case OpCode.deleteContainer:
    case OpCode.check:
      return checkString('txn.path', txn.path);
    case OpCode.createSession:
      if (!Number.isFinite(txn.timeOut)) refuse('txn.timeOut', 'a number of milliseconds', txn.timeOut);
      return;
    case OpCode.closeSession:
      if (!Array.isArray(txn.paths ?? [])) refuse('txn.paths', 'an array or null', txn.paths);
      return;
    case OpCode.error:
      return checkInteger('txn.err', txn.err);
    case OpCode.multi:
      return checkParts(txn.txns);
    default:
      refuse('txn.type', 'the OpCode of a txn', (txn satisfies never as Txn).type);
  }
}

function checkParts(parts: readonly Txn[]): void {
  if (!Array.isArray(parts)) refuse('txn.txns', 'an array', parts);
  for (const part of parts) {
    checkBody(part);
    assert(!NOT_IN_A_MULTI.includes(part.type), 'a multi must hold only creations, delete, setData and check');
  }
}

function checkInteger(name: string, value: number): void {
  if (!Number.isInteger(value)) refuse(name, 'a whole number', value);
}

/** Accepts the bytes of any realm, which `instanceof` would not. */
function checkData(data: Uint8Array | null): void {
  if (data !== null && !(ArrayBuffer.isView(data) && data.BYTES_PER_ELEMENT === 1)) refuse('txn.data', 'a Uint8Array or null', data);
}

function checkAcl(acl: readonly Acl[]): void {
  if (acl === OPEN_ACL_UNSAFE) return;
  if (!Array.isArray(acl)) refuse('txn.acl', 'an array, such as OPEN_ACL_UNSAFE', acl);
  for (const entry of acl) {
    checkInteger('perms in txn.acl', entry?.perms);
    checkString('id.scheme in txn.acl', entry.id?.scheme);
    checkString('id.id in txn.acl', entry.id.id);
  }
}
