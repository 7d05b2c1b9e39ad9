/** Runs the programs of a folder in sequence, and prints the name of each before its output. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const folder = process.argv[2] as string;
for (const name of readdirSync(folder).sort()) {
  console.log(`=== ${name}`);
  await import(pathToFileURL(join(folder, name)).href);
}
