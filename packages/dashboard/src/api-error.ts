import { type ErrorName, isZooKeeperError } from '@quorate/protocol';

/**
 * The status of each code. CONFLICT means that the version, the count or the data is not as
 * expected, that no instance has a queue open, or that no server can take over. TOO_LARGE covers
 * limits and quotas. After INTERNAL, the host's log has the error. UNSUPPORTED means that the
 * servers lack the request, and UNAVAILABLE that no server serves, or no instance answers.
 *
 * UNAUTHORIZED and FORBIDDEN come from the login, an ACL, the host's `allow` or `allowChanges`, or
 * the header `Origin` or `Host`. NOT_FOUND covers routes, znodes, sessions, jobs, queues and tasks.
 */
const STATUSES = {
  BAD_REQUEST: 400,
  UNAUTHORIZED: 401,
  FORBIDDEN: 403,
  NOT_FOUND: 404,
  BAD_METHOD: 405,
  CONFLICT: 409,
  TOO_LARGE: 413,
  INTERNAL: 500,
  UNSUPPORTED: 501,
  UNAVAILABLE: 503,
} as const;

type Code = keyof typeof STATUSES;

const CODES: Partial<Record<ErrorName, Code>> = {
  BAD_ARGUMENTS: 'BAD_REQUEST',
  INVALID_ACL: 'BAD_REQUEST',
  NO_AUTH: 'FORBIDDEN',
  NO_NODE: 'NOT_FOUND',
  BAD_VERSION: 'CONFLICT',
  NODE_EXISTS: 'CONFLICT',
  NO_CHILDREN_FOR_EPHEMERALS: 'CONFLICT',
  QUOTA_EXCEEDED: 'TOO_LARGE',
  UNIMPLEMENTED: 'UNSUPPORTED',
};

/** The words for the commonest errors, which follow the path. */
const WORDS: Partial<Record<ErrorName, string>> = {
  NO_NODE: 'does not exist',
  NO_AUTH: 'is closed to this client by an ACL',
  BAD_VERSION: 'has another version by now: read it again',
  NODE_EXISTS: 'exists already',
};

/** A refusal or a failure, as the caller of the API learns it. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly code: Code;
  readonly headers: Readonly<Record<string, string>>;
  /** The last answer that the same call had, if that still helps. */
  lastKnown: object | undefined;

  constructor(code: Code, message: string, headers: Readonly<Record<string, string>> = {}) {
    super(message);
    this.code = code;
    this.headers = headers;
  }

  get status(): number {
    return STATUSES[this.code];
  }

  /** Converts an answer of the servers. Returns undefined for an error that nobody expects. */
  static from(error: unknown): ApiError | undefined {
    if (error instanceof ApiError) return error;
    if (!isZooKeeperError(error)) return undefined;
    const { code, path, message } = error;
    return new ApiError(CODES[code] ?? 'UNAVAILABLE', path === undefined || !(code in WORDS) ? message : `${path} ${WORDS[code]}`);
  }
}

/** Returns the error for a request that is wrong in itself. */
export function badRequest(message: string): ApiError {
  return new ApiError('BAD_REQUEST', message);
}
