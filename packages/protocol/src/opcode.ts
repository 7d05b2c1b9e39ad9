/** The type of a request and of a txn, by ZooKeeper's names (`ZooDefs.OpCode`). */
export const OpCode = {
  notification: 0,
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getACL: 6,
  setACL: 7,
  getChildren: 8,
  sync: 9,
  ping: 11,
  getChildren2: 12,
  check: 13,
  multi: 14,
  create2: 15,
  reconfig: 16,
  checkWatches: 17,
  removeWatches: 18,
  createContainer: 19,
  deleteContainer: 20,
  createTTL: 21,
  multiRead: 22,
  auth: 100,
  setWatches: 101,
  sasl: 102,
  getEphemerals: 103,
  getAllChildrenNumber: 104,
  setWatches2: 105,
  addWatch: 106,
  whoAmI: 107,
  createSession: -10,
  closeSession: -11,
  error: -1,
  /** A Quorate extension. Its number ("QR", 1) is far from those that ZooKeeper assigns. */
  getChildrenPage: 0x5152_0001,
} as const;

/** The number of one of ZooKeeper's operations. */
export type OpCode = (typeof OpCode)[keyof typeof OpCode];

const namesByNumber: ReadonlyMap<number, string> = new Map(Object.entries(OpCode).map(([name, number]) => [number, name] as const));

/** Returns the name of an opcode, or undefined if it is unknown. */
export function opCodeName(type: number): string | undefined {
  return namesByNumber.get(type);
}

/** Formats an opcode for an error message: `4 (getData)`. */
export function formatOpCode(type: number): string {
  return `${type} (${opCodeName(type) ?? 'unknown'})`;
}
