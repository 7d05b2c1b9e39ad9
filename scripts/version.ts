/**
 * Quorate's version is the one in the root's package.json. Between releases it is that of the next
 * release. This file keeps its copies true: a package manager needs them in the other manifests,
 * and the sources run without a build that could fill them in.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { asPublished } from './published-pages.ts';
import { pagesIn } from './workspace.mjs';

const CHANGELOG = 'CHANGELOG.md';
const SERVER_VERSION = 'packages/system/src/server/reports/server-version.ts';
const IN_MANIFEST = /(?<="version": ")[^"]+/;

/** The changelog's note on the next release: its version and its text. */
const UNRELEASED_NOTE = /^## (\S+) \(unreleased\)\n([^]*?)(?=^## |(?![^]))/m;

/** A piece of code, which only has examples; a link to notes on upgrading; or a dotted number. */
const CODE_OR_VERSION = /```[^]*?```|`[^`\n]*`|#to-\d+|\d+(?:\.\d+)+/g;

/** Returns each file that names the version, with the pattern that finds the version in it. */
export function versionPlaces(root: string): ReadonlyMap<string, RegExp> {
  const folders = readdirSync(join(root, 'packages')).filter((name) => !name.startsWith('.'));
  return new Map([
    ['package.json', IN_MANIFEST],
    ...folders.map((name) => [`packages/${name}/package.json`, IN_MANIFEST] as const),
    [SERVER_VERSION, /(?<=-quorate-)[^']+/],
    [CHANGELOG, /(?<=^## )\S+/m],
  ]);
}

export function versionOf(root: string): string {
  return JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version;
}

/** Returns the versions that the changelog dates, the newest first. */
export function releasedVersions(root: string): string[] {
  return read(root, CHANGELOG).match(/(?<=^## )\S+(?= \(\d{4}-\d\d-\d\d\)$)/gm) ?? [];
}

/** Returns the files whose version is not that of the root's package.json. */
export function driftedFiles(root: string): string[] {
  const version = versionOf(root);
  return [...versionPlaces(root)].filter(([file, pattern]) => pattern.exec(read(root, file))?.[0] !== version).map(([file]) => file);
}

/**
 * Names the version of the next release everywhere. After a release, it begins a note for it.
 * @throws RangeError unless the version is above that of the last release.
 */
export function setNextVersion(root: string, version: string, now: Date): void {
  if (!/^(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}$/.test(version)) throw new RangeError(`give a version like 1.2.0, not "${version}"`);
  const [released = '0.0.0'] = releasedVersions(root);
  if (version.localeCompare(released, 'en', { numeric: true }) <= 0) throw new RangeError(`${released} is released: give a higher version`);
  const unreleased = UNRELEASED_NOTE.exec(read(root, CHANGELOG))?.[1];
  if (unreleased !== undefined) renameRelease(root, { from: unreleased, to: version });
  else replaceIn(root, CHANGELOG, /^(?=## )/m, `## ${version} (unreleased)\n\n`);
  for (const [file, pattern] of versionPlaces(root)) replaceIn(root, file, pattern, version);
  setBuildDate(root, now);
}

/**
 * Dates the next version, lets the pages say that it is published, and returns it.
 * @throws if its note is missing or empty, or a file names another version.
 */
export function markReleased(root: string, now: Date): string {
  const [version, drifted] = [versionOf(root), driftedFiles(root)];
  if (drifted.length > 0)
    throw new Error(`${drifted.join(', ')} must name ${version}, as package.json does: npm run next-version ${version}`);
  const [, , text = ''] = UNRELEASED_NOTE.exec(read(root, CHANGELOG)) ?? [];
  if (text.trim() === '') throw new Error(`there is nothing to release: ${CHANGELOG} has no lines under "## ${version} (unreleased)"`);
  replaceIn(root, CHANGELOG, / \(unreleased\)$/m, ` (${now.toISOString().split('T')[0]})`);
  for (const page of pagesIn(root)) rewrite(root, page, asPublished);
  setBuildDate(root, now);
  return version;
}

function renameRelease(root: string, { from, to }: { readonly from: string; readonly to: string }): void {
  const anchorOf = (version: string): string => `#to-${version.replaceAll('.', '')}`;
  const names = { [from]: to, [anchorOf(from)]: anchorOf(to) };
  for (const file of pagesIn(root)) rewrite(root, file, (text) => text.replace(CODE_OR_VERSION, (found) => names[found] ?? found));
}

function setBuildDate(root: string, now: Date): void {
  const [year, month, day] = now.toISOString().split(/[-T]/);
  replaceIn(root, SERVER_VERSION, /(?<=BUILT = ')\S+/, `${month}/${day}/${year}`);
}

function read(root: string, file: string): string {
  return readFileSync(join(root, file), 'utf8');
}

function replaceIn(root: string, file: string, pattern: RegExp, replacement: string): void {
  if (!pattern.test(read(root, file))) throw new Error(`${file} has nothing that matches ${pattern}`);
  rewrite(root, file, (text) => text.replace(pattern, replacement));
}

function rewrite(root: string, file: string, change: (text: string) => string): void {
  const text = read(root, file);
  const changed = change(text);
  if (changed !== text) writeFileSync(join(root, file), changed);
}
