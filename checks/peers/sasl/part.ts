/** The shape of the parts of this check. */
import type { Kdc } from '../../harness/kdc.ts';

export interface Stage {
  /** The KDC of all parts. They run in turn, and a part may stop it if it resumes it. */
  readonly kdc: Kdc;
  /** An empty folder of this part. */
  readonly folder: string;
  /** True if the long form is asked for. */
  readonly isFull: boolean;
  /** Runs one scene and prints its name. A scene fails by throwing, and the next ones still run. */
  scene(name: string, play: () => Promise<void>): Promise<void>;
}

export type Part = (stage: Stage) => Promise<void>;
