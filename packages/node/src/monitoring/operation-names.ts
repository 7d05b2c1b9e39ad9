import { OpCode, type Request } from '@quorate/protocol';

/** What `cons` calls the last request of a connection (`FinalRequestProcessor`). */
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
} satisfies Record<Exclude<Request['type'], typeof OpCode.auth>, string>;

/** Four letters, or a few more; `UNKN` for what has none. */
export function operationName(type: number): string {
  return names[type] ?? 'UNKN';
}
