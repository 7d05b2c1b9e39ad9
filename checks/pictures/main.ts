/**
 * `npm run check pictures`: drives a picture and the playground in Chromium, and takes their
 * screenshots. `--screenshots docs/testing` updates those in the docs.
 */
import assert from 'node:assert/strict';
import { execFile, fork } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { CHROMIUM, launchBrowser, STEP_TIMEOUT_MS } from '../harness/browser.ts';
import { bundle, inTemporaryFolder } from '../harness/bundle.ts';
import { command } from '../harness/command-line.ts';
import { mutantOf } from '../simulated/mutants/catalogue.ts';
import { checkEarlyCommit, checkMarkupStaysText } from './check-picture.ts';
import { checkPlayground, showFailover } from './check-playground.ts';

const OPTIONS = {
  chromium: { type: 'string', default: CHROMIUM },
  screenshots: { type: 'string', default: 'node_modules/.cache/pictures' },
} as const;

async function checkPages(folder: string): Promise<boolean> {
  const { chromium: executablePath, screenshots } = parseArgs({ options: OPTIONS }).values;
  const [browser, playground] = await Promise.all([launchBrowser({ executablePath }), startPlayground(), writePictures(folder)]);
  try {
    const page = await browser.newPage({ viewport: { width: 1360, height: 820 }, permissions: ['clipboard-read', 'clipboard-write'] });
    const errors: Error[] = [];
    page.setDefaultTimeout(STEP_TIMEOUT_MS);
    page.on('pageerror', (error) => {
      console.error(error);
      errors.push(error);
    });
    await page.goto(pathToFileURL(join(folder, 'early-commit.html')).href);
    await checkEarlyCommit(page, join(screenshots, 'early-commit.png'));
    await page.goto(pathToFileURL(join(folder, 'markup.html')).href);
    await checkMarkupStaysText(page);
    await page.setViewportSize({ width: 1100, height: 868 });
    await showFailover(page, { url: playground.url, screenshot: join(screenshots, 'playground-failover.png') });
    await page.setViewportSize({ width: 1360, height: 1200 });
    await page.goto(playground.url);
    await checkPlayground(page, join(screenshots, 'playground.png'));
    assert.deepEqual(errors, []);
  } finally {
    playground.stop();
    await browser.close();
  }
  console.log(`The picture and the playground work. Their screenshots are in ${screenshots}.`);
  return true;
}

async function writePictures(folder: string): Promise<void> {
  const program = await bundle(new URL('./write-pictures.ts', import.meta.url), { folder, mutant: mutantOf('commit-one-short') });
  await promisify(execFile)(process.execPath, [program], { cwd: folder });
}

async function startPlayground(): Promise<{ readonly url: string; stop(): void }> {
  const child = fork(fileURLToPath(new URL('./playground.ts', import.meta.url)), ['--port', '0'], {
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  const stop = (): void => void child.kill();
  process.on('exit', stop);
  for await (const output of child.stdout ?? []) {
    const url = /http:\S+/.exec(String(output))?.[0];
    if (url !== undefined) return { url, stop };
  }
  throw new Error('the playground has not started');
}

await command(() => inTemporaryFolder(checkPages));
