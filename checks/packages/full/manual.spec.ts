import { describe, test } from 'vitest';
import { codeBlocks } from '../code-blocks.ts';
import { project } from '../installed.ts';
import { tryKeyValue } from '../key-value.ts';
import { tryMachineGuide } from '../machine-guide.ts';
import { isRunnable, runBlock, saveBlocks } from '../manual.ts';
import { prepare } from '../prepare.ts';
import { tryReadme } from '../readme.ts';
import { tryServices } from '../services.ts';
import { tryShop } from '../shop.ts';

const blocks = await codeBlocks();

let folder: string;
prepare(async () => {
  folder = await project();
  saveBlocks(`${folder}/run`, blocks);
});

describe.concurrent('the guides', () => {
  test('Fastify and NestJS lose no charge and run each report once, also after kill -9', () => tryServices(folder));
  test('the shop keeps its order and its limits after kill -9', () => tryShop(folder));
  test('three machines give the answers that their guide shows', () => tryMachineGuide(folder));
  test('the key-value store loses no write', () => tryKeyValue(folder, { kills: 20, changes: 5 }));
  test('the README runs as TypeScript', () => tryReadme(folder, { format: 'mts' }));
});

describe.concurrent('the programs', () => {
  for (const block of blocks.filter(isRunnable)) test(`${block.page}:${block.line}`, () => runBlock(`${folder}/run`, block));
});
