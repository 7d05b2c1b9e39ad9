/** The part of the trees' history that a consumer of one subtree must see. */
import type { Change } from 'quorate';
import { type Applied, fingerprint, type TreeChange } from './tree-history.ts';

const DESCRIBED_MAX = 8;

export class Subtree {
  readonly #root: string;
  readonly #chroot: string | undefined;

  /** @param root the path on the servers, which is within the chroot. */
  constructor(root: string, chroot: string | undefined) {
    this.#root = root;
    this.#chroot = chroot;
  }

  /** The root as the client names it. */
  get path(): string {
    return this.#inChroot(this.#root);
  }

  get hasChroot(): boolean {
    return this.#chroot !== undefined;
  }

  changesOf({ changes }: Applied): TreeChange[] {
    return changes
      .filter(({ path }) => isAtOrBelow(this.#root, path) && !isAtOrBelow('/zookeeper', path))
      .map((change) => ({ ...change, path: this.#inChroot(change.path) }));
  }

  /** Returns the creations that make the subtree as it is after these txns, in any order. */
  after(txns: readonly Applied[]): TreeChange[] {
    const nodes = new Map<string, TreeChange>();
    for (const change of txns.flatMap((txn) => this.changesOf(txn))) {
      if (change.type === 'DELETED') nodes.delete(change.path);
      else nodes.set(change.path, { ...change, type: 'CREATED' });
    }
    return [...nodes.values()];
  }

  #inChroot(path: string): string {
    return path.slice(this.#chroot?.length ?? 0) || '/';
  }
}

export function asTreeChange(change: Change): TreeChange {
  return { type: change.type, path: change.path, value: change.type === 'DELETED' ? '' : fingerprint(change.data, change.version) };
}

export function textOf({ type, path, value }: TreeChange): string {
  return `${type} ${path} ${value}`.trimEnd();
}

export function describe(texts: readonly string[]): string {
  return `[${texts.slice(0, DESCRIBED_MAX).join(', ')}${texts.length > DESCRIBED_MAX ? `, … ${texts.length} in all` : ''}]`;
}

/** Is not the servers' `isWithin`, because that is under test. */
function isAtOrBelow(root: string, path: string): boolean {
  return root === '/' || `${path}/`.startsWith(`${root}/`);
}
