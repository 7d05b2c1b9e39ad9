/** Runs the named programs of a folder, or all, and prints the name of each before its output. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

// Some examples keep their files in the user's home, or in the place that `QUORATE` names.
process.env.HOME = process.env.USERPROFILE = process.cwd();
delete process.env.QUORATE;

const [folder = '', ...names] = process.argv.slice(2);
for (const name of names.length > 0 ? names : readdirSync(folder).sort()) {
  console.log(`=== ${name}`);
  await import(pathToFileURL(join(folder, name)).href);
}
