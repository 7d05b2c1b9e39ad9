// Installs the workspace with only Node and npm. Prints nothing if it is already installed.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runTool } from './run-tool.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
// A `packageManager` field would stop every other pnpm that installs this repository from git.
const packageManager = `pnpm@${JSON.parse(readFileSync(`${root}scripts/package.json`, 'utf8')).dependencies.pnpm}`;
const stampFile = `${root}node_modules/.quorate-installed`;

if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Quorate needs Node 26 or newer; this is Node ${process.versions.node}.`);
  process.exit(1);
}

// Compare by digest, because file times mean nothing in a fresh clone.
const hash = createHash('sha256').update(packageManager + process.platform + process.arch);
for (const file of ['pnpm-lock.yaml', 'pnpm-workspace.yaml']) hash.update(readFileSync(root + file));
const stamp = hash.digest('hex');

// `npm install` leaves this file. It removes the tools that pnpm has linked, but keeps the stamp.
if (existsSync(`${root}node_modules/.package-lock.json`)) rmSync(`${root}node_modules`, { recursive: true });

if (installedStamp() !== stamp) {
  console.log(`Installing the workspace with ${packageManager} …`);
  runTool(root, 'npx', [
    '-y',
    packageManager,
    'install',
    '--frozen-lockfile',
    '--reporter=append-only',
    '--config.confirmModulesPurge=false',
  ]);
  writeFileSync(stampFile, stamp);
}

function installedStamp() {
  try {
    return readFileSync(stampFile, 'utf8');
  } catch {
    return undefined;
  }
}
