/**
 * Bundles a program with the packages of a commit, and prints the bundle's path. It runs from its
 * source, because the bundler cannot be bundled.
 *
 *     build-commit.ts COMMIT FILE FOLDER
 */
import { pathToFileURL } from 'node:url';
import { releasedProgram } from '../../../checks/harness/released.ts';

const [commit, file, folder] = process.argv.slice(2) as [string, string, string];
const ownFile = 'packages/';
console.log(await releasedProgram(commit, file.startsWith(ownFile) ? file.slice(ownFile.length) : pathToFileURL(file), folder));
