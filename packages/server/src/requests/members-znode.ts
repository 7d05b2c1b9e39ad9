/**
 * `/zookeeper/config`, from which clients learn the servers' addresses
 * (`ZKDatabase.initConfigInZKDatabase`).
 *
 * Until the history records a configuration, each server answers from its own. So imported data
 * does not send clients back to the old ensemble.
 */
import { CONFIG_PATH, OpCode, type Request } from '@quorate/protocol/internal';
import type { LocalAnswer } from './reads.js';

/** Substitutes `members`, if known, for the data in a reply to getData of that znode. */
export function withMembers(answer: LocalAnswer, request: Request, members: Uint8Array | undefined): LocalAnswer {
  const { err, response } = answer;
  if (members === undefined || request.type !== OpCode.getData || request.path !== CONFIG_PATH || response?.type !== OpCode.getData)
    return answer;
  return { err, response: { ...response, data: members, stat: { ...response.stat, dataLength: members.length } } };
}
