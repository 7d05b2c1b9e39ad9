import { unitAt } from '../src/name-hash.js';
import type { StoreLayout } from '../src/znode-store.js';

/** A layout in which a few znodes cause hash collisions, full chunks and oversized blobs. */
export const TIGHT: StoreLayout = {
  hash: (parent, text, start, end) => (parent + end - start + unitAt(text, start)) & 3,
  chunkBytes: 128,
};
