/**
 * The chroot of a client: a znode that the client sees as its root (ZooKeeper:
 * `ZooKeeper.prependChroot`).
 *
 * The chroot is added to every path on the way to the server, and removed from every path on the
 * way back. This happens at the connection, so all other code knows only the client's own paths. A
 * valid path has no `..`, so no path leads out of the chroot.
 */
import {
  CHANGES_PATH,
  CONFIG_PATH,
  type CreateMode,
  isSequential,
  isWithin,
  OpCode,
  QUOTA_PATH,
  type Request,
  type Response,
  type ServerMessage,
  type SetWatchesRequest,
  unreachable,
} from '@quorate/protocol/internal';
import { abort, type Connection, type ConnectionHandler, type Connector } from './connection.js';

/**
 * The beginning of the internal names of znodes outside the chroot. They are not valid paths, so
 * they differ from every znode below the chroot.
 */
const OUTSIDE = '/../';

export const OUTER_CONFIG_PATH = OUTSIDE + CONFIG_PATH.slice(1);
const OUTER_QUOTA_PATH = OUTSIDE + QUOTA_PATH.slice(1);
const OUTER_CHANGES_PATH = OUTSIDE + CHANGES_PATH.slice(1);

/** Returns the path by which a client reads one of the servers' own znodes. */
export function outerPath(chroot: string | undefined, path: string): string {
  return chroot === undefined ? path : OUTSIDE + path.slice(1);
}

/** Returns the path by which a client reads the configuration. */
export function configPath(chroot: string | undefined): string {
  return outerPath(chroot, CONFIG_PATH);
}

/** Returns a path as the application sees it in events and errors. */
export function shownPath(path: string): string {
  return path === OUTER_CONFIG_PATH ? CONFIG_PATH : path;
}

/** Returns a connector to the same servers that applies the chroot. */
export function chrootConnector(connector: Connector, chroot: string): Connector {
  return {
    // The number is known only once the names of the servers have been looked up.
    get servers() {
      return connector.servers;
    },
    sasl: connector.sasl,
    heartbeatClock: connector.heartbeatClock,
    closingTimeoutMs: connector.closingTimeoutMs,
    outlook: connector.outlook,
    findLeader: connector.findLeader,
    indexOfMember: connector.indexOfMember?.bind(connector),
    subscribeToConfig: connector.subscribeToConfig?.bind(connector),
    connect(index: number, handler: ConnectionHandler): Connection {
      const connection = connector.connect(index, {
        onOpen: () => handler.onOpen(),
        onMessage: (message) => {
          if (message.kind === 'event' && message.path === CONFIG_PATH) handler.onMessage({ ...message, path: OUTER_CONFIG_PATH });
          const own = messageWithin(chroot, message);
          if (own !== undefined) handler.onMessage(own);
        },
        onClose: (reason) => handler.onClose(reason),
      });
      return {
        get host() {
          return connection.host;
        },
        send: (message) =>
          connection.send(message.kind === 'request' ? { ...message, request: requestBelow(chroot, message.request) } : message),
        close: () => connection.close(),
        abort: () => abort(connection),
      };
    },
  };
}

/** Returns a request as the server must get it: with the chroot in all its paths. */
export function requestBelow<R extends Request>(chroot: string, request: R): R;
export function requestBelow(chroot: string, request: Request): Request {
  switch (request.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL: {
      // The path `/` of a sequential znode must become `/app/` and not `/app`: its number is then
      // the name of a child of the chroot.
      const path = isSequential(request.flags as CreateMode) ? chroot + request.path : addChroot(chroot, request.path);
      return { ...request, path };
    }
    case OpCode.multi:
      return { ...request, ops: request.ops.map((op) => requestBelow(chroot, op)) };
    case OpCode.multiRead:
      return { ...request, ops: request.ops.map((op) => ({ ...op, path: addChroot(chroot, op.path) })) };
    case OpCode.getEphemerals:
      // The slash stays, because `/app` is a prefix of `/application` too.
      return { ...request, prefixPath: chroot + request.prefixPath };
    case OpCode.setWatches:
      return { ...request, ...watchesBelow(chroot, request) };
    case OpCode.setWatches2:
      return {
        ...request,
        ...watchesBelow(chroot, request),
        persistentWatches: addChrootToAll(chroot, request.persistentWatches),
        persistentRecursiveWatches: addChrootToAll(chroot, request.persistentRecursiveWatches),
      };
    case OpCode.ping:
    case OpCode.auth:
    case OpCode.sasl:
    case OpCode.whoAmI:
    case OpCode.reconfig:
    case OpCode.closeSession:
      return request;
    default:
      return { ...request, path: addChroot(chroot, request.path) };
  }
}

type OneShotWatches = Pick<SetWatchesRequest, 'dataWatches' | 'existWatches' | 'childWatches'>;

function watchesBelow(chroot: string, { dataWatches, existWatches, childWatches }: OneShotWatches): OneShotWatches {
  return {
    dataWatches: addChrootToAll(chroot, dataWatches),
    existWatches: addChrootToAll(chroot, existWatches),
    childWatches: addChrootToAll(chroot, childWatches),
  };
}

/**
 * Returns a message as the client must get it: without the chroot in its paths. Returns undefined
 * for an event outside of the chroot.
 */
function messageWithin(chroot: string, message: ServerMessage): ServerMessage | undefined {
  switch (message.kind) {
    case 'event':
      if (message.path === '' || message.path === null) return message;
      return isWithin(chroot, message.path) ? { ...message, path: removeChroot(chroot, message.path) } : undefined;
    case 'reply':
      return message.response === undefined ? message : { ...message, response: responseWithin(chroot, message.response) };
    default:
      return message;
  }
}

function responseWithin(chroot: string, response: Response): Response {
  switch (response.type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
    case OpCode.sync:
      return { ...response, path: removeChroot(chroot, response.path) };
    case OpCode.multi:
      return {
        ...response,
        results: response.results.map((result) => ('path' in result ? { ...result, path: removeChroot(chroot, result.path) } : result)),
      };
    case OpCode.getEphemerals:
      return { ...response, ephemerals: response.ephemerals.map((path) => removeChroot(chroot, path)) };
    case OpCode.exists:
    case OpCode.getData:
    case OpCode.setData:
    case OpCode.getACL:
    case OpCode.setACL:
    case OpCode.getChildren:
    case OpCode.getChildren2:
    case OpCode.getChildrenPage:
    case OpCode.getAllChildrenNumber:
    case OpCode.multiRead:
    case OpCode.addWatch:
    case OpCode.whoAmI:
    case OpCode.sasl:
    case OpCode.reconfig:
      return response;
    default:
      return unreachable(response);
  }
}

export function addChroot(chroot: string, path: string): string {
  if (path === OUTER_CONFIG_PATH || path.startsWith(OUTER_QUOTA_PATH) || path.startsWith(OUTER_CHANGES_PATH))
    return path.slice(OUTSIDE.length - 1);
  return path === '/' ? chroot : chroot + path;
}

function addChrootToAll(chroot: string, paths: readonly string[]): string[] {
  return paths.map((path) => addChroot(chroot, path));
}

export function removeChroot(chroot: string, path: string): string {
  return path.length === chroot.length ? '/' : path.slice(chroot.length);
}
