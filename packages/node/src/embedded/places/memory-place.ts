/** `memory`: servers in this thread, without files. */
import { openEnsemble } from '../open-ensemble.js';
import type { Place } from './place.js';

export async function openMemory(address: string, signal: AbortSignal | undefined): Promise<Place> {
  const ensemble = await openEnsemble(address, { signal });
  return { connect: (session) => ensemble.connect(session), close: () => ensemble.close() };
}
