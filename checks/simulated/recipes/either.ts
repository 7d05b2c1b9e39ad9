type Recipe = new (...args: unknown[]) => object;

/** The clients and their recipes, each with true if it belongs to the earlier release. */
const isEarlier = new WeakMap<object, boolean>();
let clientCount = 0;

/** Returns a class that makes the earlier recipe for every other client, and else today's. */
export function either(earlier: Recipe | undefined, today: Recipe): Recipe {
  if (earlier === undefined) return today;
  return new Proxy(today, {
    construct(_, args) {
      // A `MultiLock` takes locks instead of a client.
      const [owner] = [args[0]].flat();
      const chosen = isEarlier.get(owner) ?? clientCount++ % 2 === 0;
      const recipe = new (chosen ? earlier : today)(...args);
      isEarlier.set(owner, chosen).set(recipe, chosen);
      return recipe;
    },
  });
}
