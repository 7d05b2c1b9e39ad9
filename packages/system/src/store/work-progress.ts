/** The progress of one step of a long operation, in bytes or znodes. */
export interface WorkProgress {
  readonly step: 'read' | 'write';
  readonly done: number;
  /** The total; undefined if it is unknown. */
  readonly total: number | undefined;
  readonly unit: 'bytes' | 'znodes';
}

/** Called on every update. The receiver should throttle its own output. */
export type OnProgress = (progress: WorkProgress) => void;
