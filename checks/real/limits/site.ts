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
  readonly program?: string;
}

export class Site {
  readonly folder: string;
  readonly heapMib: number;
  readonly #program: string;
  readonly #instances: Instance[] = [];

  constructor({ program, folder, heapMib }: { readonly program: string; readonly folder: string; readonly heapMib: number }) {
    this.heapMib = heapMib;
    this.#program = program;
    this.folder = mkdtempSync(join(folder, 'site-'));
  }

  async start(start: Start = {}): Promise<Instance> {
    const { where = `file:${join(this.folder, 'data')}`, heapMib = this.heapMib, containerMib = CONTAINER_MIB } = start;
    const instance = new Remote<Orders>(start.program ?? this.#program, { NODE_OPTIONS: `--max-old-space-size=${heapMib}` });
    this.#instances.push(instance);
    await instance.call('open', where, containerMib);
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

/** Prints the memory of an instance, and checks it against the manifest and the footprint. */
export async function checkCost(stage: string, instance: Instance): Promise<void> {
  const { footprintMib, heapMib, peakMib } = await instance.call('cost');
  console.log(`  ${stage}: footprint ${footprintMib} MiB, heap ${heapMib} MiB, at most ${peakMib} MiB resident`);
  assert.ok(peakMib < CONTAINER_MIB, 'the process has outgrown the container of the manifest');
  assert.ok(footprintMib === 0 || heapMib < 1.1 * footprintMib + 16, 'the footprint is below the real heap');
}
