/** The lifetime and naming of a znode: the flags of a create request (`CreateMode`). */
export const CreateMode = {
  PERSISTENT: 0,
  EPHEMERAL: 1,
  PERSISTENT_SEQUENTIAL: 2,
  EPHEMERAL_SEQUENTIAL: 3,
  CONTAINER: 4,
  PERSISTENT_WITH_TTL: 5,
  PERSISTENT_SEQUENTIAL_WITH_TTL: 6,
} as const;

/** One of the create modes, as its flag. */
export type CreateMode = (typeof CreateMode)[keyof typeof CreateMode];

/** Returns true if the znode is deleted when the session that created it ends. */
export function isEphemeral(mode: CreateMode): boolean {
  return mode === CreateMode.EPHEMERAL || mode === CreateMode.EPHEMERAL_SEQUENTIAL;
}

/** Returns true if ten digits of the parent's counter are appended to the name. */
export function isSequential(mode: CreateMode): boolean {
  return (
    mode === CreateMode.PERSISTENT_SEQUENTIAL ||
    mode === CreateMode.EPHEMERAL_SEQUENTIAL ||
    mode === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL
  );
}

/** Returns true if the znode is deleted once it is childless and unchanged for its TTL. */
export function hasTtl(mode: CreateMode): boolean {
  return mode === CreateMode.PERSISTENT_WITH_TTL || mode === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL;
}

/** Returns the mode for a wire flag, or undefined if it is invalid (BADARGUMENTS in ZooKeeper). */
export function createModeFromFlag(flag: number): CreateMode | undefined {
  return Number.isInteger(flag) && flag >= 0 && flag <= 6 ? (flag as CreateMode) : undefined;
}
