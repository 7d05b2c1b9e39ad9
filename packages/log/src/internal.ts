/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export { MANIFEST_NAMES, parseFileName } from './file-names.js';
export type { HistoryFiles } from './history-files.js';
export * from './index.js';
export { SEGMENT_HEAD_BYTES } from './segment-header.js';
