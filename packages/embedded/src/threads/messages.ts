/** The messages between the service's thread and the server's thread. */
import type { MessagePort } from 'node:worker_threads';
import type { ClientLogger, SessionIdentity } from '@quorate/client';
import type { TlsIdentity } from '@quorate/connect';
import type { HostStatus } from '../host/host-monitor.js';
import type { JoinOptions } from '../join/join-options.js';
import type { CachedProgram } from './code-cache.js';

/** The data with which a thread starts. */
export interface ThreadData {
  /** The absolute path of the directory that the processes share. */
  readonly directory: string;
  /** Undefined for `file:`. */
  readonly join: PortableJoin | undefined;
  readonly minFencingToken: number | undefined;
  /** The memory of the whole process. */
  readonly memoryBytes?: number | undefined;
  /** The path from which the thread's program loads libraries; undefined in a bundle. */
  readonly installedAt: string | undefined;
  /** True if the main thread has started this one, which then inherits no tracking of files. */
  readonly isChildOfMain: boolean;
  /** One shared counter: the log lines that the service's thread has not read yet. */
  readonly unreadLines: Int32Array;
  /** One shared number: the `Stage` of the thread. */
  readonly stage: Int32Array;
  /** Undefined if the thread gets its program as its script. */
  readonly program?: CachedProgram | undefined;
}

/** The options of `joinEnsemble` without their functions. */
export interface PortableJoin {
  readonly options: JoinOptions;
  readonly hasResolver: boolean;
  /** The paths of the TLS settings that can be renewed, such as `['tls']`. */
  readonly renewable: readonly (readonly string[])[];
}

export type ToThread =
  | { readonly type: 'retire' | 'close' }
  /** The two steps of an exit without `close`: the hand-over, and the end. */
  | { readonly type: 'exiting' }
  | { readonly type: 'exit'; readonly sessions: readonly SessionIdentity[]; readonly withinMs: number }
  | { readonly type: 'resolved'; readonly result: readonly string[] | Error }
  /** `index` refers to `PortableJoin.renewable`. */
  | { readonly type: 'renewed'; readonly index: number; readonly identity: TlsIdentity };

export interface ThreadStatus extends HostStatus {
  /** True if the thread stands by for a host whose guests need no thread. */
  readonly isSpare: boolean;
}

export type FromThread =
  | ({ readonly type: 'status' } & ThreadStatus)
  | { readonly type: 'log'; readonly level: keyof ClientLogger; readonly fields: object; readonly message: string }
  /** The server could not start or has failed. A cloned error lacks its `code` and `name`. */
  | { readonly type: 'failed'; readonly error: Error; readonly properties: object }
  /** The thread cannot load a library, and asks for that of the service's thread. */
  | { readonly type: 'borrow'; readonly port: MessagePort }
  | { readonly type: 'resolve' | 'closed' };
