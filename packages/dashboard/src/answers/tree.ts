/** The answers of the API about znodes. */

export interface Access {
  readonly mayChange: boolean;
  /** The reason why the caller may change nothing, with the way to allow it. */
  readonly refusal?: string | undefined;
}

export interface Znode {
  readonly path: string;
  readonly stat: ZnodeStat;
  readonly acl: readonly AclEntry[];
  /** True for `/zookeeper` and the znodes below it, which belong to the servers. */
  readonly isReserved: boolean;
  /** The data in Base64, unless the caller already has that of this `mzxid`. */
  readonly base64?: string | undefined;
  /** True if the data is null, as Java's clients can write it. It comes with `base64`. */
  readonly isNull?: boolean | undefined;
}

/** A Stat whose zxids and session are hexadecimal. */
export interface ZnodeStat {
  readonly czxid: string;
  readonly mzxid: string;
  readonly pzxid: string;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: string | null;
  readonly dataLength: number;
  readonly numChildren: number;
}

export interface AclEntry {
  readonly scheme: string;
  readonly id: string;
  /** Letters of `cdrwa`. */
  readonly permissions: string;
}

export interface Children {
  /** The number of all children, and of those in the list that this page belongs to. */
  readonly count: number;
  readonly listed: number;
  readonly pages: number;
  /** True if the list has no room for further names. Only `next` or a search leads to them. */
  readonly isCut: boolean;
  /** True if only the oldest children could be read and searched in time. */
  readonly isPartial?: true | undefined;
  /** The names, with null for the Stat of a child that is gone or may not be read. */
  readonly children: readonly { readonly name: string; readonly stat: ZnodeStat | null }[];
  /** The cursor of the next page; null on the last. */
  readonly next: string | null;
}

export interface Count {
  /** The number of znodes at and below a path. */
  readonly znodes: number;
  /** The last transaction that the count has seen. */
  readonly zxid: string;
}

export interface Subtree {
  readonly format: 1;
  /**
   * The znodes, parents first. `/` is the top of the subtree. One without `text` and `base64` has
   * empty data, unless `nullData` lists it.
   */
  readonly znodes: readonly ExportedZnode[];
  /**
   * The paths whose data is null and not empty. An export without the list does not tell the two
   * apart. Its import creates empty data, and treats existing null data as unchanged.
   */
  readonly nullData?: readonly string[] | undefined;
  /**
   * The next sequential number of each znode that has had more children than the export has. An
   * example is `{"path": "/orders", "next": 10}`. Without the list, a counter goes on after the
   * highest child whose name ends in exactly ten digits that begin with `00`.
   */
  readonly sequences?: readonly { readonly path: string; readonly next: number }[] | undefined;
  /**
   * The containers, and the znodes with a TTL. Examples are `{"path": "/lock", "isContainer":
   * true}` and `{"path": "/lease", "ttlMs": 60000}`. A TTL counts from the import. Apache's servers
   * tell neither, so their containers become plain znodes.
   */
  readonly lifetimes?:
    | readonly { readonly path: string; readonly isContainer?: true | undefined; readonly ttlMs?: number | undefined }[]
    | undefined;
  /** True if the servers allow a TTL, and do not tell which znodes have one. */
  readonly hidesTtls?: true | undefined;
  /** The number of ephemerals, which are left out. */
  readonly ephemerals?: number | undefined;
  /** The znodes that are left out, with everything below them, because of their ACL. */
  readonly unreadable?: readonly string[] | undefined;
}

export interface ExportedZnode {
  readonly path: string;
  readonly text?: string | undefined;
  readonly base64?: string | undefined;
  /** Absent if the znode is open to all. */
  readonly acl?: readonly AclEntry[] | undefined;
}

/** The numbers of znodes by what an import does to them. */
export interface Imported {
  readonly created: number;
  readonly changed: number;
  readonly unchanged: number;
  /** Only in a dry run: a digest of the znodes that it would create and overwrite. */
  readonly plan?: string | undefined;
}
