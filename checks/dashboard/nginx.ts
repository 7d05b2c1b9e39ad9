/** Runs Debian's nginx on 127.0.0.1, with all of its files in a folder. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { ServerProcess } from '../harness/server-process.ts';
import { until } from '../harness/until.ts';

const NGINX = '/usr/sbin/nginx';

export interface Site {
  readonly port: number;
  /** The paths of a key and its certificate, for TLS and HTTP/2. */
  readonly tls?: { readonly key: string; readonly cert: string } | undefined;
  /** The address to which the requests go, as `host:port`. */
  readonly upstream: string;
  /** Directives beside `proxy_pass`. */
  readonly directives: string;
}

export async function startNginx(home: string, sites: readonly Site[]): Promise<AsyncDisposable> {
  if (!existsSync(NGINX)) throw new RangeError(`there is no ${NGINX}: install Debian's nginx-light`);
  const file = join(home, 'nginx.conf');
  const folders = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${join(home, name)};`);
  const process = `daemon off; master_process off; user ${userInfo().username}; pid ${join(home, 'pid')}; events {}`;
  mkdirSync(home, { recursive: true });
  writeFileSync(file, [process, 'http { access_log off;', ...folders, ...sites.map(serverBlock), '}'].join('\n'));
  const nginx = new ServerProcess({ sid: 0, host: '127.0.0.1', port: 0, home }, [NGINX, '-e', 'stderr', '-c', file]);
  nginx.launch();
  for (const { port } of sites) await until('nginx listens', async () => !nginx.isAlive || (await isOpen(port)));
  if (!nginx.isAlive) throw new Error(`nginx has ended: ${nginx.log}`);
  return { [Symbol.asyncDispose]: () => nginx.kill() };
}

function serverBlock({ port, tls, upstream, directives }: Site): string {
  const secure = tls === undefined ? '' : ` ssl http2; ssl_certificate ${tls.cert}; ssl_certificate_key ${tls.key}`;
  return `server { listen 127.0.0.1:${port}${secure}; location /ops/ { proxy_pass http://${upstream}/dashboard/; ${directives} } }`;
}

function isOpen(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  return new Promise<boolean>((resolve) => socket.on('connect', () => resolve(true)).on('error', () => resolve(false))).finally(() =>
    socket.destroy(),
  );
}
