import type { Id } from '@quorate/protocol';

/** The authenticated ids of a connection. The list is immutable: addauth creates a new one. */
export type AuthIds = readonly Id[];

/** The scheme of the id that may do everything (`superDigest`). */
export const SUPER_SCHEME = 'super';
