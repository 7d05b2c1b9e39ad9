/** Runs the programs of a folder one after the other, and prints each one's name before what it prints. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const folder = process.argv[2] as string;
for (const name of readdirSync(folder).sort()) {
  console.log(`=== ${name}`);
  await import(pathToFileURL(join(folder, name)).href);
}
