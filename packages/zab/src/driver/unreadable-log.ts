/**
 * The answer of `readLog` if the log has the place, but is damaged there. The store goes on. It
 * must not answer undefined, because a learner takes an absent txn for a lost one (rule 61).
 */
export class UnreadableLogError extends Error {}
