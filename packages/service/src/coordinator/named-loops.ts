/** The calls of `lead`, of `partitions` or of `forEachSession` that have not ended. */
export class NamedLoops<Loop extends { readonly ended: Promise<void> }> {
  readonly all = new Set<Loop>();
  /** The last loop of each name. One without a name has a key of its own. */
  readonly newest = new Map<string | symbol, Loop>();

  add(name: string | symbol, loop: Loop): void {
    this.all.add(loop);
    this.newest.set(name, loop);
    void loop.ended.then(() => {
      this.all.delete(loop);
      if (this.newest.get(name) === loop) this.newest.delete(name);
    });
  }
}
