/**
 * The version reported by the four-letter words and the admin port. Tools infer features from its
 * first part, so that part is the ZooKeeper version we test against.
 */
export const SERVER_VERSION = '3.8.0-quorate-0.2.0';

/** The build time, in the format that clients parse: `MM/DD/YYYY HH:MM TZ`. */
const BUILT = '11/26/2026 00:00 GMT';

/** ZooKeeper: class `Version`. */
export const FULL_VERSION = `${SERVER_VERSION}, built on ${BUILT}`;
