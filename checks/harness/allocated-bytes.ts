import { GCProfiler, type GCProfilerResult, getHeapStatistics } from 'node:v8';

/**
 * Returns the bytes that a task allocates, including those collected meanwhile. The count includes
 * whatever else the process does while the task waits.
 */
export async function bytesAllocatedBy(task: () => unknown): Promise<number> {
  const profiler = new GCProfiler();
  profiler.start();
  const before = bytesInUse();
  await task();
  const kept = bytesInUse() - before;
  return profiler.stop().statistics.reduce((sum, { beforeGC, afterGC }) => sum + inUse(beforeGC) - inUse(afterGC), kept);
}

function inUse({ heapStatistics: { usedHeapSize, externalMemory } }: GCProfilerResult['statistics'][number]['beforeGC']): number {
  return usedHeapSize + externalMemory;
}

/** Returns the size of the heap and of the buffers outside it. */
export function bytesInUse(): number {
  const { used_heap_size, external_memory } = getHeapStatistics();
  return used_heap_size + external_memory;
}
