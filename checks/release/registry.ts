/** An npm registry on loopback, and a shell in which npm knows no other. */
import { type ChildProcess, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/run.ts';
import { freePorts } from '../harness/free-ports.ts';
import { until } from '../harness/until.ts';
import { install } from '../packages/project.ts';
import { demandSecondFactor } from './second-factor.ts';

const VERDACCIO = '6.10.4';

export interface Registry {
  readonly url: string;
  readonly process: ChildProcess;
  /** The words to put before a command line. The user's settings and logins of npm do not apply. */
  readonly shell: readonly [string, ...string[]];
}

export async function startRegistry(folder: string): Promise<Registry> {
  await install(folder, { verdaccio: VERDACCIO });
  const [own = 0, registry = 0] = await freePorts(2);
  await demandSecondFactor({ own, registry });
  const address = `127.0.0.1:${own}`;
  const url = `http://${address}/`;
  const ours = { access: '$all', publish: '$all' };
  const config = {
    listen: `127.0.0.1:${registry}`,
    storage: 'storage',
    web: { enable: false },
    max_body_size: '100mb',
    // Verdaccio only reads from an uplink, and never asks it for Quorate's names.
    uplinks: { usual: { url: (await run(folder, 'npm', 'config', 'get', 'registry', '--loglevel=error')).trim() } },
    packages: { quorate: ours, '@quorate/*': ours, '**': { access: '$all', proxy: 'usual' } },
    log: { type: 'stdout', level: 'error' },
  };
  writeFileSync(join(folder, 'config.yaml'), JSON.stringify(config));
  const child = spawn(process.execPath, ['node_modules/.bin/verdaccio', '--config', './config.yaml'], { cwd: folder, stdio: 'inherit' });
  try {
    await until('Verdaccio answers', async () => (await fetch(`${url}-/ping`).catch(() => undefined))?.ok === true);
  } catch (error) {
    child.kill();
    throw error;
  }

  // npm does not publish without a token, although this registry needs none.
  writeFileSync(join(folder, 'npmrc'), `//${address}/:_authToken=none\n`);
  const settings = {
    registry: url,
    userconfig: join(folder, 'npmrc'),
    globalconfig: join(folder, 'none'),
    cache: join(folder, 'cache'),
    noproxy: '127.0.0.1',
    audit: false,
    update_notifier: false,
  };
  const unset = Object.keys(process.env).flatMap((name) => (/^npm_/i.test(name) ? ['-u', name] : []));
  const set = Object.entries(settings).map(([name, value]) => `npm_config_${name}=${value}`);
  return { url, process: child, shell: ['env', ...unset, ...set, 'sh', '-c'] };
}
