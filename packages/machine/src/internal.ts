/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export { entriesOf, ZnodeLayout } from './core/znode-layout.js';
export * from './index.js';
export type { MemberHost } from './zab/member-options.js';
