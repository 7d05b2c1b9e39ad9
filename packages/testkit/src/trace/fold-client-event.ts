/** Adds the messages between clients and servers to the trace hash. */
import type { ClientMessage, ServerMessage } from '@quorate/protocol';
import type { TraceHash } from './trace-hash.js';

export function foldClientMessage(hash: TraceHash, message: ClientMessage): void {
  switch (message.kind) {
    case 'connect':
      return hash.foldEvent(97, message.lastZxidSeen);
    case 'malformed':
      return hash.foldEvent(98);
    case 'request':
      hash.foldEvent(99, message.xid, message.request.type);
      if ('path' in message.request) hash.foldText(message.request.path);
      if ('mode' in message.request) hash.fold(message.request.mode);
      if ('watcherType' in message.request) hash.fold(message.request.watcherType);
      return;
  }
}

export function foldServerMessage(hash: TraceHash, message: ServerMessage): void {
  switch (message.kind) {
    case 'connected':
      return hash.foldEvent(100, Number(BigInt.asUintN(32, message.sessionId)));
    case 'reply':
      return hash.foldEvent(101, message.xid, message.err, message.zxid);
    case 'event':
      hash.foldEvent(102, message.type);
      hash.foldText(message.path);
      return hash.fold(message.zxid);
  }
}
