/** The processes of one part of the check, and their directory. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Remote } from '../../harness/remote.ts';
import type { Orders } from './instance.ts';

export type Instance = Remote<Orders>;

const MANIFEST = readFileSync(new URL('../../../examples/deploy/kubernetes-join.yaml', import.meta.url), 'utf8');
const CONTAINER_MIB = 1024 * Number(/limits: \{ memory: (\d+)Gi/.exec(MANIFEST)?.[1]);

export interface Start {
  /** Default: `file:` in the directory. */
  readonly where?: unknown;
  readonly heapMib?: number;
  readonly containerMib?: number;
  readonly semiSpaceMib?: number;
  /** The option of that name. */
  readonly memoryBytes?: number | undefined;
  /** Default: the code of the working tree. */
  readonly release?: string | undefined;
}

/** Returns the sizes that Node 26 chooses by itself in a container. */
export function inContainer(containerMib: number): Start {
  const heapMib = Math.max(256, containerMib / 2);
  return { containerMib, heapMib, semiSpaceMib: Math.ceil(containerMib / 128) };
}

interface SiteOptions {
  readonly programOf: (release: string | undefined) => Promise<string>;
  readonly folder: string;
  readonly heapMib: number;
  readonly containerMib: number;
}

export class Site {
  readonly folder: string;
  readonly heapMib: number;
  /** The container of the parts that try one. The others have that of the manifest. */
  readonly containerMib: number;
  readonly #programOf: SiteOptions['programOf'];
  readonly #instances: Instance[] = [];

  constructor({ programOf, folder, heapMib, containerMib }: SiteOptions) {
    this.containerMib = containerMib;
    this.heapMib = heapMib;
    this.#programOf = programOf;
    this.folder = mkdtempSync(join(folder, 'site-'));
  }

  async start(start: Start = {}): Promise<Instance> {
    const { where = `file:${join(this.folder, 'data')}`, heapMib = this.heapMib, containerMib = CONTAINER_MIB } = start;
    const young = start.semiSpaceMib === undefined ? '' : ` --max-semi-space-size=${start.semiSpaceMib}`;
    const program = await this.#programOf(start.release);
    const instance = new Remote<Orders>(program, { NODE_OPTIONS: `--max-old-space-size=${heapMib}${young}` });
    this.#instances.push(instance);
    await instance.call('open', where, containerMib, { memoryBytes: start.memoryBytes });
    return instance;
  }

  /** Kills an instance, and starts another. */
  async restart(instance: Instance, start?: Start): Promise<Instance> {
    await instance.kill();
    return this.start(start);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#instances.map((instance) => instance.kill()));
  }
}

/**
 * Prints an instance's memory, and checks it against a share of its limit and the footprint.
 *
 * @param otherMib the heap of things that have a budget of their own.
 */
export async function checkCost(stage: string, instance: Instance, shareMax = 1, otherMib = 0): Promise<void> {
  const { footprintMib, heapMib, peakMib, containerMib } = await instance.call('cost');
  console.log(`  ${stage}: footprint ${footprintMib} MiB, heap ${heapMib} MiB, at most ${peakMib} MiB resident`);
  assert.ok(peakMib < shareMax * containerMib, `the process has outgrown ${shareMax * containerMib} MiB`);
  assert.ok(footprintMib === 0 || heapMib < 1.1 * footprintMib + otherMib + 16, 'the footprint is below the real heap');
}
