/**
 * The version reported by the four-letter words and the admin port. Tools infer features from its
 * first part, so that part is the ZooKeeper version we test against. The rest is Quorate's own,
 * which `npm run next-version` writes.
 */
export const SERVER_VERSION = '3.8.0-quorate-0.11.0';

/** The day on which the version was set or released, as clients parse it: `MM/DD/YYYY HH:MM TZ`. */
const BUILT = '01/05/2027 00:00 GMT';

/** ZooKeeper: class `Version`. */
export const FULL_VERSION = `${SERVER_VERSION}, built on ${BUILT}`;
