/** Describes the messages between a client and a server. */
import {
  type ClientMessage,
  EventType,
  errorName,
  formatSessionId,
  formatZxid,
  opCodeName,
  type ServerMessage,
  Xid,
  type Zxid,
} from '@quorate/protocol/internal';

export function describeClientMessage(message: ClientMessage): string {
  switch (message.kind) {
    case 'connect':
      return `connect ${message.sessionId === 0n ? 'new' : formatSessionId(message.sessionId)} lastZxidSeen ${formatZxid(message.lastZxidSeen)}`;
    case 'malformed':
      return `malformed ${message.xid}`;
    case 'request': {
      const { request, xid } = message;
      const path = 'path' in request ? ` ${request.path}` : '';
      const watch = 'watch' in request && request.watch ? ' and watches' : '';
      const kind = 'mode' in request ? ` mode ${request.mode}` : 'watcherType' in request ? ` type ${request.watcherType}` : '';
      return `${opCodeName(request.type) ?? request.type}${nameIn(Xid, xid) === undefined ? ` #${xid}` : ''}${path}${watch}${kind}`;
    }
  }
}

export function describeServerMessage(message: ServerMessage): string {
  switch (message.kind) {
    case 'connected':
      return message.timeOut <= 0 ? 'session expired' : `connected ${formatSessionId(message.sessionId)} for ${message.timeOut} ms`;
    case 'reply': {
      const reserved = nameIn(Xid, message.xid);
      const error = message.err === 0 ? '' : ` ${errorName(message.err) ?? message.err}`;
      return `reply ${reserved === undefined ? `#${message.xid}` : `to ${reserved}`}${zxidIfAny(message.zxid)}${error}`;
    }
    case 'event':
      return `event ${nameIn(EventType, message.type) ?? message.type} ${message.path}${zxidIfAny(message.zxid)}`;
  }
}

function nameIn(numbers: Readonly<Record<string, number>>, number: number): string | undefined {
  return Object.keys(numbers).find((name) => numbers[name] === number);
}

function zxidIfAny(zxid: Zxid): string {
  return zxid < 0 ? '' : ` ${formatZxid(zxid)}`;
}
