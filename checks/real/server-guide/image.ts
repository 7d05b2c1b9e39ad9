/**
 * Builds an image without Docker. The Dockerfile's instructions run in an empty root, with the
 * host's programs and Node standing in for the base image.
 */
import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { type Copy, DockerfileParser, type Env, type Instruction } from 'dockerfile-ast';
import { makeRoot, PATH } from './roots.ts';

/** A built image and the settings for running it. */
export interface Image {
  readonly root: string;
  readonly env: Record<string, string>;
  workdir: string;
  user: string;
  /** The entrypoint. */
  command: readonly string[];
  healthCheck: readonly string[];
}

export interface BuildOptions {
  /** The folder that the Dockerfile copies from. */
  readonly context: string;
  readonly dockerfile: string;
  /** The folder for the roots of the stages. */
  readonly folder: string;
}

/** The user of the base image. */
export const NODE_UID = 1000;
/** The proxy and CA settings, which Docker has its own way to pass to a build. */
const NETWORK_SETTINGS = Object.entries(process.env).filter(([name]) => /^(?:.*_proxy|NODE_EXTRA_CA_CERTS)$/i.test(name));

/** Builds every stage of a Dockerfile, and returns the last one. */
export function buildImage({ context, dockerfile, folder }: BuildOptions): Image {
  const stages = new Map<string, Image>();
  let image: Image | undefined;
  for (const instruction of DockerfileParser.parse(readFileSync(dockerfile, 'utf8')).getInstructions()) {
    console.log(`${instruction.getKeyword()} ${instruction.getArgumentsContent()}`);
    if (instruction.getKeyword() === 'FROM') {
      const [base = '', , name = 'last'] = wordsOf(instruction);
      image = baseImage(base, join(folder, name));
      stages.set(name, image);
    } else if (instruction.getKeyword() === 'COPY') {
      const stage = stages.get((instruction as Copy).getFromFlag()?.getValue() ?? '');
      const [source = '', target = ''] = wordsOf(instruction);
      const ignored = stage === undefined ? ignoredBy(dockerfile) : new Set<string>();
      copy(join(stage?.root ?? context, source), placeOf(image as Image, source, target), ignored);
    } else carryOut(instruction, image as Image);
  }
  return image as Image;
}

function baseImage(name: string, root: string): Image {
  if (!/^node:\d+-slim$/.test(name)) throw new Error(`the base image must be node:VERSION-slim, not ${name}`);
  makeRoot(root);
  appendFileSync(join(root, 'etc/passwd'), `node:x:${NODE_UID}:${NODE_UID}::/home/node:/bin/sh\n`);
  appendFileSync(join(root, 'etc/group'), `node:x:${NODE_UID}:\n`);
  return { root, env: { PATH }, workdir: '/', user: 'root', command: [], healthCheck: [] };
}

function carryOut(instruction: Instruction, image: Image): void {
  const content = instruction.getRawArgumentsContent() ?? '';
  switch (instruction.getKeyword()) {
    case 'ENV':
      for (const property of (instruction as Env).getProperties())
        image.env[property.getName()] = (property.getValue() ?? '').replace('$PATH', image.env.PATH ?? '');
      return;
    case 'RUN':
      return run(content, image);
    case 'WORKDIR':
      image.workdir = content;
      mkdirSync(join(image.root, content), { recursive: true });
      return;
    case 'USER':
      image.user = content;
      return;
    case 'HEALTHCHECK':
      image.healthCheck = JSON.parse(content.slice(content.indexOf('[')));
      return;
    case 'ENTRYPOINT':
      image.command = JSON.parse(content);
      return;
    case 'EXPOSE':
    case 'VOLUME':
      return;
    default:
      throw new Error(`the instruction ${instruction.getKeyword()} is not supported`);
  }
}

function run(script: string, { root, env, workdir }: Image): void {
  const args = [root, 'sh', '-euc', `cd ${workdir}\n${script}`];
  const { status } = spawnSync('chroot', args, {
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...Object.fromEntries(NETWORK_SETTINGS), HOME: '/root', ...env },
  });
  if (status !== 0) throw new Error(`status ${status} of RUN ${script}`);
}

/** Returns the destination of a COPY. A target that ends with a slash is a folder. */
function placeOf({ root, workdir }: Image, source: string, target: string): string {
  return join(root, resolve(workdir, target), target.endsWith('/') ? basename(source) : '');
}

function copy(source: string, target: string, ignored: ReadonlySet<string>): void {
  const filter = (path: string): boolean => path === source || !ignored.has(basename(path));
  cpSync(source, target, { recursive: true, verbatimSymlinks: true, filter });
}

/** Returns the names that the .dockerignore file excludes at any depth. */
function ignoredBy(dockerfile: string): ReadonlySet<string> {
  const lines = readFileSync(`${dockerfile}.dockerignore`, 'utf8').trim().split('\n');
  return new Set(lines.map((line) => line.replace('**/', '')));
}

function wordsOf(instruction: Instruction): readonly string[] {
  return instruction.getArguments().map((argument) => argument.getValue());
}
