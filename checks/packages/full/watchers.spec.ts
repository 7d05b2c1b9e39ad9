import { test } from 'vitest';
import { once, projectWith } from '../installed.ts';
import { tryWatcher, type Watcher } from '../watchers.ts';

const tools = once(() => projectWith('watchers', { nodemon: '3', pm2: '7', tsx: '4' }));

const PM2 = ['pm2', 'start', 'service.mjs', '--no-daemon', '--watch'];

test.concurrent.each<[string, Watcher]>([
  ['node --watch', { command: ['node', '--watch', 'service.mjs'] }],
  ['tsx watch', { command: ['tsx', 'watch', 'service.mjs'] }],
  ['nodemon, which polls', { command: ['nodemon', '--legacy-watch', 'service.mjs'] }],
  ['pm2 --watch, with a hidden directory', { command: PM2, data: '.data' }],
  ['pm2 --watch, with an ignored directory', { command: [...PM2, '--ignore-watch', 'data node_modules'] }],
])('a service starts once for each save under %s', async (_, watcher) => tryWatcher(await tools(), watcher));
