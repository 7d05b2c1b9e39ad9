/** The size of a request's body. The page checks it too, so this file needs nothing of Node. */

/** The largest body. It has room for the largest znode, in base64 or as a text full of quotes. */
export const BODY_BYTES_MAX = 4 * 2 ** 20;

export const LARGE_IMPORT_STEP = 'Import a larger subtree by the command `quorate import-tree`';

export const BODY_TOO_LARGE = `the body must have at most ${BODY_BYTES_MAX} bytes: send the data of a znode as base64. ${LARGE_IMPORT_STEP}`;
