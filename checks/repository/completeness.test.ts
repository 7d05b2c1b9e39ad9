/**
 * Checks the places in "Where to change what" (CONTRIBUTING.md) that the compiler cannot check.
 * It only verifies that a name appears in each place, so it finds omissions and not mistakes.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

/** Reads a file, or every file below a folder. */
function read(place: string): string[] {
  const path = join(import.meta.dirname, '../..', place);
  return statSync(path).isFile() ? [readFileSync(path, 'utf8')] : readdirSync(path).flatMap((name) => read(join(place, name)));
}

/** Returns all matches. Fails if there are none, so that an outdated pattern is noticed. */
function namesIn(place: string, pattern: RegExp): string[] {
  const names = read(place).join('\n').match(pattern) ?? [];
  expect(names, `${place} must match ${pattern}`).not.toEqual([]);
  return names;
}

function expectIn(place: string, names: readonly string[], texts = read(place)): void {
  const missing = names.filter((name) => !texts.some((text) => new RegExp(`\\b${name}\\b`).test(text)));
  expect.soft(missing, `add to ${place}`).toEqual([]);
}

test('every opcode has a request type, a client call and tests', () => {
  const all = namesIn('packages/protocol/src/opcode.ts', /(?<=^ {2})\w+(?=: -?\d)/gm);
  const notRequests = ['notification', 'deleteContainer', 'createSession', 'error'];
  const requestsExcept = (...others: string[]) => all.filter((name) => ![...notRequests, ...others].includes(name));
  const opcodesExcept = (...others: string[]) => requestsExcept(...others).map((name) => `OpCode.${name}`);
  for (const file of ['src/requests.ts', 'test/golden.test.ts']) expectIn(`packages/protocol/${file}`, opcodesExcept());
  expectIn('packages/testkit/src/fast-check/client-requests.ts', opcodesExcept());
  // Apache ZooKeeper does not have this operation.
  expectIn('checks/peers/differential/arbitrary.ts', opcodesExcept('getChildrenPage'));
  // The client lists children with getChildren2.
  // A `case` only classifies an opcode, so it does not count.
  const client = read('packages/client/src').map((text) => text.replaceAll(/case OpCode\.\w+/g, ''));
  expectIn('packages/client/src', opcodesExcept('getChildren', 'sasl'), client);
});

test('every recipe is exported, documented and tested', () => {
  // A recipe is a class that the example in a doc comment constructs.
  const recipes = namesIn('packages/recipes/src', /(?<=^ \* .* = new )\w+/gm);
  for (const place of ['recipes/src/index.ts', 'quorate/src/index.ts', 'recipes/README.md', 'recipes/docs', 'recipes/test'])
    expectIn(`packages/${place}`, recipes);
  // SharedValue has no scenario of its own. VersionedConfig's covers the cell they share.
  expectIn(
    'packages/testkit/src/self-test/recipes',
    recipes.filter((name) => name !== 'SharedValue'),
  );
  expectIn(
    'packages/testkit/src/self-test/recipes/scenarios.ts',
    namesIn('packages/testkit/src/self-test/recipes', /(?<=^export const )\w+Scenarios?\b/gm),
  );
});

test('every counter is incremented, published and documented', () => {
  const counters = namesIn('packages/server/src/monitoring/server-counts.ts', /(?<=^ {2})\w+(?= = 0;)/gm).map((name) => `counts.${name}`);
  const table = 'packages/system/src/server/monitoring/server-counters.ts';
  expectIn('packages/server/src', counters);
  expectIn(table, counters);
  expectIn('docs/operating/monitoring.md', namesIn(table, /(?<=(ofServer\(\s*|name: )')\w+/g));
});

test('every network transport is exported and runs transportSuite', () => {
  const factories = namesIn(
    'packages/system/src/net/peers',
    /(?<=^export (async )?function )\w+(?=\([^)]*\): (Promise<)?(Byte)?Transport\b)/gm,
  );
  expectIn('packages/node/src/index.ts', factories);
  const suites = [...read('packages/system/test'), ...read('packages/node/test')].filter((text) => text.includes('transportSuite('));
  expectIn('a test in packages/{system,node}/test that calls transportSuite', factories, suites);
});

test('every code of an error is on the page of errors', () => {
  const sources = readdirSync(new URL('../../packages', import.meta.url))
    .filter((name) => !name.startsWith('.'))
    .flatMap((name) => read(`packages/${name}/src`));
  const declarations = sources.join('\n').match(/(type \w+ErrorCode =|readonly code(:| =) (?='))[^]*?';$/gm) ?? [];
  const codes = declarations.join().match(/(?<=')[A-Z]\w+(?=')/g) ?? [];
  expect(codes).toEqual(expect.arrayContaining(['FULL', 'WATCH_REMOVED', 'INVALID_VALUE']));
  expectIn('docs/reference/errors.md', [...codes, ...namesIn('packages/protocol/src/errors.ts', /(?<=^ {2})\w+(?=: -\d)/gm)]);
});

test('bench scale times every recipe, call and command', () => {
  const methodsOf = (file: string, ...internal: string[]) =>
    namesIn(file, /(?<=^ {2}(?:async \*?)?)[a-z]\w+(?=[<(])/gm).filter((name) => !['constructor', ...internal].includes(name));
  expectIn('bench/src/scale', [
    ...namesIn('packages/recipes/src', /(?<=^ \* .* = new )\w+/gm),
    ...methodsOf('packages/client/src/client.ts', 'childrenPage').map((name) => `client.${name}`),
    ...methodsOf('packages/service/src/coordinator/coordinator.ts', 'serversNow').map((name) => `(coordinator|instance).${name}`),
    ...namesIn('packages/cli/src/main.ts', /(?<=^ {4}'?)[\w-]+(?='?: \{ help)/gm),
  ]);
});
