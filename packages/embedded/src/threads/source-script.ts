/** Returns a script that runs a module of this folder from the sources. No build contains it. */
export function sourceScript(main: string): string {
  const href = (path: string): string => JSON.stringify(new URL(path, import.meta.url).href);
  return `import(${href('../../../../scripts/from-source.mjs')}).then(() => import(${href(main)}));`;
}
