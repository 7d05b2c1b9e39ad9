/** The options of a server's core that follow from its configuration and its logger. */
import { memoryLimits, realClock, realRandom, runtimeOf } from '@quorate/ports/internal';
import { formatConfig, formatSessionId, formatZxid } from '@quorate/protocol/internal';
import { type AuthFailure, chosenOptions, type ServerOptions } from '@quorate/server/internal';
import type { SplitSign } from '@quorate/zab/internal';
import { type Logger, warnAloud } from '../logging/logger.js';
import { withoutRepeats } from '../logging/without-repeats.js';
import { ensembleConfigOf } from './config/ensemble-config.js';
import type { ServerConfig } from './config/server-config.js';
import { auditSessionEnd, auditWrite, recordAudit } from './monitoring/audit-log.js';
import { channels } from './monitoring/channels.js';

const HEAP_REFUSALS = {
  acls: 'a new ACL does not fit, and is refused: let znodes share their ACLs, or raise --max-old-space-size on all servers',
  ephemerals:
    'the ephemerals of a session do not fit, and a new one is refused: divide them among sessions, or raise --max-old-space-size on all servers',
};

const SPLIT_GUIDE = '"After a split" in docs/operating/recovery.md';
const SPLIT_SIGNS: Record<SplitSign['kind'], string> = {
  CALLED:
    'lists this server as a member, so this server founds no ensemble of its own, and takes the data of theirs once that has a leader. ' +
    'To begin a new ensemble instead, start it on an empty directory with the file initialize',
  LISTED:
    'belongs to another ensemble that lists this server, so two ensembles may be taking different writes. ' +
    'Either this server has lost its directory, or the other ensemble is obsolete. ' +
    `Keep all directories, and follow ${SPLIT_GUIDE}`,
  LEFT:
    'is a voter here, but its store is in another ensemble, so two ensembles may be taking different writes. ' +
    'One side has abandoned the other, was restored, or has lost its directory. ' +
    `Keep all directories, and follow ${SPLIT_GUIDE}`,
};

export function coreOptionsOf(config: ServerConfig, log: Logger): Omit<ServerOptions, 'transport' | 'storage' | 'clock'> {
  const { sid = 1 } = config;
  const ensemble = ensembleConfigOf(config);
  const limited = withoutRepeats(log);
  const ofLimits = withoutRepeats(log, { keyOf: (_, message) => message });
  // A later subscriber of the channel receives this server's writes only if `audit` is set.
  const isAudited = config.audit === true || channels.audit.hasSubscribers;
  return {
    sid,
    config: ensemble,
    // Clients choose the names of znodes, and must not know how they are hashed.
    hashSeed: realRandom.uint32(),
    ...(config.servers !== undefined && { members: new TextEncoder().encode(formatConfig(ensemble)) }),
    ...chosenOptions(config, realRandom),
    heapBytes: memoryLimits().heapBytes,
    nativeCrc32: runtimeOf(realClock)?.nativeCrc32,
    trustsRootOwners: config.admin?.snapshot,
    onAuthFailure: authFailureLog(config, log),
    onPassedOver: (zxid, err) =>
      log.warn({ sid, err }, `txn ${formatZxid(zxid)} of Apache's leader cannot be applied: taking a whole snapshot of it`),
    onTooManyWatches: ({ session, address }) =>
      ofLimits.warn(
        { sid, address, session: formatSessionId(session) },
        'the watches of a client do not fit, and are refused: look for a client that leaks watches, or raise --max-old-space-size',
      ),
    onHeapRefusal: ({ limit, session }) => ofLimits.warn({ sid, session: formatSessionId(session) }, HEAP_REFUSALS[limit]),
    onRejection: (rejection) => limited.warn({ sid, ...rejection }, "a peer's message was rejected"),
    // The host of a custom transport has its own guard against forks.
    ...(config.transport === undefined && {
      onSplitSign: ({ kind, peer }) => warnAloud(log, { sid }, `server ${peer} ${SPLIT_SIGNS[kind]}`),
    }),
    ...(isAudited && {
      onWrite: (outcome) => recordAudit(config, log, auditWrite(outcome)),
      onSessionEnd: (end) => recordAudit(config, log, auditSessionEnd(end)),
    }),
  };
}

/** Returns the callback that logs a failure, at most once a minute for each address and cause. */
function authFailureLog({ sid = 1, onAuthFailure }: ServerConfig, log: Logger): (failure: AuthFailure) => void {
  const limited = withoutRepeats(log, { keyOf: (fields, message) => `${(fields as AuthFailure).address} ${message}` });
  return (failure) => {
    const { address, session, reason } = failure;
    limited.warn({ sid, address, session: formatSessionId(session) }, `authentication has failed: ${reason}`);
    onAuthFailure?.(failure);
  };
}
