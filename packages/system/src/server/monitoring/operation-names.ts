import { OpCode, type Request } from '@quorate/protocol';

/** The names that `cons` shows for a connection’s last request (`FinalRequestProcessor`). */
const names: Readonly<Record<number, string>> = {
  [OpCode.create]: 'CREA',
  [OpCode.create2]: 'CREA',
  [OpCode.createContainer]: 'CREA',
  [OpCode.createTTL]: 'CREA',
  [OpCode.delete]: 'DELE',
  [OpCode.exists]: 'EXIS',
  [OpCode.getData]: 'GETD',
  [OpCode.setData]: 'SETD',
  [OpCode.getACL]: 'GETA',
  [OpCode.setACL]: 'SETA',
  [OpCode.getChildren]: 'GETC',
  [OpCode.getChildren2]: 'GETC',
  [OpCode.getAllChildrenNumber]: 'GETACN',
  [OpCode.getChildrenPage]: 'GETCP',
  [OpCode.getEphemerals]: 'GETE',
  [OpCode.sync]: 'SYNC',
  [OpCode.ping]: 'PING',
  [OpCode.check]: 'CHEC',
  [OpCode.multi]: 'MULT',
  [OpCode.multiRead]: 'MLTR',
  [OpCode.reconfig]: 'RECO',
  [OpCode.checkWatches]: 'CHKW',
  [OpCode.removeWatches]: 'REMW',
  [OpCode.setWatches]: 'SETW',
  [OpCode.setWatches2]: 'STW2',
  [OpCode.addWatch]: 'ADDW',
  [OpCode.whoAmI]: 'HOMI',
  [OpCode.closeSession]: 'CLOS',
} satisfies Record<Exclude<Request['type'], typeof OpCode.auth | typeof OpCode.sasl>, string>;

/** Returns the short name of an opcode, or `UNKN` if it has none. */
export function operationName(type: number): string {
  return names[type] ?? 'UNKN';
}
