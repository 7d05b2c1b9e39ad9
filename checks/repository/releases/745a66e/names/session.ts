export type { WatchChange, WatchFiring, WatchKind } from '@quorate/session';
export {
  passwordMatches,
  SESSION_PASSWORD_BYTES,
  SessionIds,
  SessionTable,
  SessionTracker,
  sessionPassword,
  WatchTable,
} from '@quorate/session';
