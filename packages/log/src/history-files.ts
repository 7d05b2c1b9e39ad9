/** The files that hold a history, so that it can be kept while its store takes another. */
import type { Zxid } from '@quorate/protocol';
import { fileName, MANIFEST_NAMES } from './file-names.js';
import { encodeManifest, type Manifest } from './manifest.js';
import { type Segment, segmentAfter } from './segment.js';

/** Together, these files are a store. */
export interface HistoryFiles {
  readonly lastZxid: Zxid;
  /** A number that tells this history from another with its last zxid. It outlasts a restart. */
  readonly checksum: number;
  /** The segments and snapshots. The store never changes a byte of them that counts. */
  readonly names: readonly string[];
  /** The contents of the manifests, by name. The store's own are overwritten in place. */
  readonly manifests: ReadonlyMap<string, Uint8Array>;
  /** True if the history is damaged, so that files may be missing. */
  readonly isDamaged: boolean;
}

/**
 * Returns a manifest without the fallback, which would only take room. It closes the last segment,
 * so that later appends to that file do not count.
 */
export function closedManifest(manifest: Manifest, segments: readonly Segment[]): Manifest {
  const snapshots = manifest.snapshots.slice(-1);
  const needed = segments.slice(Math.max(0, segmentAfter(segments, snapshots[0]?.zxid ?? (0 as Zxid))));
  return { ...manifest, snapshots, segments: needed.map(({ id, base, end }) => ({ id, base, end })) };
}

export function filesOf(manifest: Manifest): Pick<HistoryFiles, 'names' | 'manifests'> {
  return {
    names: namesOf(manifest),
    manifests: new Map(MANIFEST_NAMES.map((name, copy) => [name, encodeManifest(manifest, copy)])),
  };
}

type Listed = readonly { readonly id: number }[];

/** Returns the names of the files that a manifest lists. */
export function namesOf({ segments, snapshots }: { readonly segments: Listed; readonly snapshots: Listed }): string[] {
  return [...segments.map(({ id }) => fileName('segment', id)), ...snapshots.map(({ id }) => fileName('snapshot', id))];
}
