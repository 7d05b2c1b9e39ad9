/**
 * Makes the result of a call from the body of its reply.
 *
 * These functions do not check the type of the body. The codec and the servers guarantee that it
 * belongs to the request.
 */
import type {
  Acl,
  Create2Response,
  GetAclResponse,
  GetAllChildrenNumberResponse,
  GetChildren2Response,
  GetChildrenPageResponse,
  GetDataResponse,
  GetEphemeralsResponse,
  Id,
  Response,
  Stat,
  StatResponse,
  WhoAmIResponse,
} from '@quorate/protocol';
import { asStored } from './digest-ids.js';
import { readableData, readableStat, type ZnodeData } from './readable.js';
import { copyAcl } from './requests.js';

type Body = Response | undefined;

export function nothing(): void {}

export function created(body: Body): { path: string; stat: Stat } {
  const { path, stat } = body as Create2Response;
  return { path, stat: readableStat(stat) };
}

export function stat(body: Body): Stat {
  return readableStat((body as StatResponse).stat);
}

export function data(body: Body): { data: ZnodeData; stat: Stat } {
  const { data, stat } = body as GetDataResponse;
  return { data: readableData(data), stat: readableStat(stat) };
}

export function dataOrNull(body: Body): { data: Uint8Array | null; stat: Stat } {
  const { data, stat } = body as GetDataResponse;
  return { data, stat };
}

export function children(body: Body): { children: string[]; stat: Stat } {
  const { children, stat } = body as GetChildren2Response;
  return { children: children as string[], stat: readableStat(stat) };
}

export function acl(body: Body): { acl: Acl[]; stat: Stat } {
  const { acl, stat } = body as GetAclResponse;
  return { acl: asStored(copyAcl(acl)), stat: readableStat(stat) };
}

export function ephemerals(body: Body): string[] {
  return (body as GetEphemeralsResponse).ephemerals as string[];
}

export function totalNumber(body: Body): number {
  return (body as GetAllChildrenNumberResponse).totalNumber;
}

export function childrenPage(body: Body): GetChildrenPageResponse {
  return body as GetChildrenPageResponse;
}

export function clientInfo(body: Body): Id[] {
  return (body as WhoAmIResponse).clientInfo.map(({ scheme, id }) => ({ scheme, id }));
}
