/** The sizes of what a queue holds. */
import type { Failure } from '@quorate/recipes/internal';
import type { FailureNotice, QueueState, StoredResult, TaskOptions } from './state.js';

/** The size of a task in a snapshot, besides its texts. */
const TASK_BYTES = 64;

/** Returns the size of a task, as `bytesMax` counts it. */
export function sizeOf(data: string, options: TaskOptions | null): number {
  return TASK_BYTES + data.length + (options?.id?.length ?? 0) + (options?.key?.length ?? 0) + (options?.trace?.length ?? 0);
}

export function sizeOfId(id: string): number {
  return id.length;
}

export function sizeOfFailure(failure: Failure | undefined): number {
  return (failure?.error?.length ?? 0) + (failure?.cause?.length ?? 0) + (failure?.stack?.length ?? 0);
}

export function sizeOfResult(result: StoredResult): number {
  if (result.type === 'returned') return result.json?.length ?? 0;
  return 'failure' in result ? sizeOfFailure(result.failure) : 0;
}

export function sizeOfNotice({ id, data, key = '', failure }: FailureNotice): number {
  return sizeOf(data, { id, key }) + sizeOfFailure(failure);
}

export function countOf(state: QueueState): number {
  return state.waiting.size + state.deferred.size + state.running.size + state.failed.size + state.rejected.size;
}
