export type ApacheFileErrorCode =
  /** The data directory, its snapshots or its logs do not exist. */
  | 'NOT_FOUND'
  /** A file is corrupt or missing. */
  | 'DAMAGED'
  /** The files are readable, but the resulting tree does not match their digest. */
  | 'DIGEST'
  /** A file is valid, but its format is not supported. */
  | 'UNSUPPORTED';

/** An Apache ZooKeeper data directory cannot be read. */
export class ApacheFileError extends Error {
  override readonly name = 'ApacheFileError';
  readonly code: ApacheFileErrorCode;
  /** The file or the directory. */
  readonly file: string;
  /** The byte offset in the file. */
  readonly offset: number;
  /** The problem, without the file and the offset. */
  readonly reason: string;

  constructor(code: ApacheFileErrorCode, place: { readonly file: string; readonly offset?: number }, reason: string) {
    const { file, offset = 0 } = place;
    super('offset' in place ? `${file} at byte ${offset}: ${reason}` : `${file}: ${reason}`);
    this.code = code;
    this.file = file;
    this.offset = offset;
    this.reason = reason;
  }
}
