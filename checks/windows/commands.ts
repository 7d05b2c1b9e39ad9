/** The commands that the other parts leave out, with paths as Windows writes them. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../harness/free-ports.ts';
import { QUORATE, type Wine } from './wine.ts';

const WRITER = `require('quorate/node').openEnsemble(process.argv[1]).then(async (ensemble) => {
  const client = await ensemble.connect();
  for (const name of ['first', 'second', 'third']) await client.create('/' + name, name + ' value');
  await client.close();
  await ensemble.close();
})`;

export async function tryCommands(wine: Wine): Promise<string> {
  await wine.run(['-e', WRITER, 'file:data']);
  damage(join(wine.project, 'data/store'), 'second value');
  assert.match(await wine.run([QUORATE, 'doctor', wine.pathOf('data')], 1), /quorate recover "file:Z:\\/);
  await wine.quorate('recover', `file:${wine.pathOf('data')}`);

  writeFileSync(join(wine.project, 'tree.json'), await wine.quorate('export-tree', `file://${wine.pathOf('data')}`, '/first'));
  await wine.quorate('import-tree', 'data\\store', '/copy', wine.pathOf('tree.json'));
  const ui = wine.start([QUORATE, 'ui', 'file:data']);
  assert.match(await (await fetch(await ui.printed(/http:\/\/127\.0\.0\.1\S+/))).text(), /<!doctype html/i);
  await ui.kill();

  for (const folder of ['apache', 'imported']) mkdirSync(join(wine.project, folder));
  await wine.quorate('export', '--data', 'data\\store', wine.pathOf('apache'));
  await wine.quorate('import', wine.pathOf('apache'), '--data', 'imported', '--name', 'moved');
  const [port] = await freePorts(1);
  const server = wine.start([QUORATE, 'serve', '--data', wine.pathOf('imported'), '--port', String(port)]);
  await server.printed(new RegExp(`127\\.0\\.0\\.1:${port}`));
  assert.equal(await wine.quorate('shell', `127.0.0.1:${port}`, 'get', '/copy'), 'first value');
  assert.equal(await server.kill('SIGINT'), 0);
  assert(!readdirSync(join(wine.project, 'imported')).some((name) => name.startsWith('lock')), 'Ctrl-C releases the directory');

  // This path exceeds the 260 characters of MAX_PATH.
  const deep = `file:${'a deep folder\\'.repeat(20)}data`;
  await wine.run(['-e', WRITER, deep]);
  assert.equal(await wine.quorate('shell', deep, 'get', '/third'), 'third value');
  assert.match(await wine.quorate('completion', 'bash'), /complete/);
  assert.match(await wine.quorate('version'), /quorate/);
  return 'the other commands work, and so do Ctrl-C and a deep folder';
}

function damage(store: string, text: string): void {
  const segments = readdirSync(store).filter((name) => name.startsWith('segment'));
  const path = segments.map((name) => join(store, name)).find((each) => readFileSync(each).includes(text));
  assert(path !== undefined, 'the log has the write');
  writeFileSync(path, readFileSync(path, 'latin1').replace(text, text.toUpperCase()), 'latin1');
}
