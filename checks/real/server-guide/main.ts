/**
 * `npm run check server-guide` follows the deployment guides on machines that are network
 * namespaces. Needs Linux, iproute2, and root or user namespaces.
 *
 *     npm run check server-guide              docs/operating/three-servers.md, line by line
 *     npm run check server-guide -- --image   the Dockerfile and compose.yaml; needs root
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command } from '../../harness/command-line.ts';
import { tryContainers } from './containers.ts';
import { buildImage } from './image.ts';
import { buildMachines, NoMachines, runApart } from './machines.ts';
import { follow, stepsOf } from './page.ts';

const fileOf = (path: string): string => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

async function followPage(folder: string): Promise<void> {
  const programs = {
    'quorate.mjs': readFileSync(await bundle(new URL('../../../packages/cli/src/bin.ts', import.meta.url), { folder }), 'utf8'),
    quorate: '#!/bin/sh\nexec node /usr/local/bin/quorate.mjs "$@"\n',
  };
  const machines = buildMachines(['zk1', 'zk2', 'zk3'].map((name) => ({ name, programs })));
  await follow(stepsOf(readFileSync(fileOf('docs/operating/three-servers.md'), 'utf8')), machines);
}

/** The parts that run inside the namespaces, selected by `--part`. */
const parts: Readonly<Record<string, (folder: string) => Promise<void>>> = {
  page: followPage,
  async build(folder) {
    const image = buildImage({ context: fileOf('.'), dockerfile: fileOf('examples/deploy/Dockerfile'), folder });
    writeFileSync(join(folder, 'image.json'), JSON.stringify(image));
  },
  async containers(folder) {
    const image = JSON.parse(readFileSync(join(folder, 'image.json'), 'utf8'));
    await tryContainers(image, { compose: fileOf('examples/deploy/compose.yaml'), kubernetes: fileOf('examples/deploy/kubernetes.yaml') });
  },
};

await command(async () => {
  const { values } = parseArgs({ options: { image: { type: 'boolean' }, part: { type: 'string' }, folder: { type: 'string' } } });
  if (values.part !== undefined) {
    await parts[values.part]?.(values.folder as string);
    return true;
  }
  return inTemporaryFolder(async (folder) => {
    const runPart = (part: string, net: boolean): Promise<boolean> => runApart(['--part', part, '--folder', folder], { net });
    if (values.image !== true) return runPart('page', true);
    if (process.getuid?.() !== 0) throw new NoMachines('--image needs root, because the image has a user of its own');
    return (await runPart('build', false)) && (await runPart('containers', true));
  });
}, NoMachines);
