/** Prepares packages for publishing: adds the repository, and makes README links absolute. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Packed } from './pack.ts';
import { run } from './run.ts';

interface Release {
  /** The folder to unpack the packages into. */
  readonly folder: string;
  /** The URL of the repository: `https://example.com/quorate`. */
  readonly address: string;
  readonly version: string;
}

/** Unpacks and completes the packages. Returns the folders for `npm publish`. */
export async function publishable(packed: Packed, release: Release): Promise<readonly string[]> {
  const folders = [];
  for (const [name, file] of Object.entries(packed).sort()) {
    const folder = join(release.folder, name);
    mkdirSync(folder, { recursive: true });
    await run(folder, 'tar', 'xzf', file.slice('file:'.length), '--strip-components=1');
    complete(folder, `packages/${name.replace('@quorate/', '')}`, release);
    folders.push(folder);
  }
  return folders;
}

function complete(folder: string, directory: string, { address, version }: Release): void {
  const manifest = join(folder, 'package.json');
  const fields = {
    repository: { type: 'git', url: `git+${address}.git`, directory },
    homepage: `${address}/tree/v${version}/${directory}#readme`,
    bugs: `${address}/issues`,
  };
  writeFileSync(manifest, `${JSON.stringify({ ...JSON.parse(readFileSync(manifest, 'utf8')), ...fields }, null, 2)}\n`);
  const readme = join(folder, 'README.md');
  const text = readFileSync(readme, 'utf8').replace(/\]\((?!https?:|#)([^)]+)\)/g, (_, link: string) => {
    return `](${address}/blob/v${version}/${posix.join(directory, link)})`;
  });
  writeFileSync(readme, text);
}
