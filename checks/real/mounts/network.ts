/**
 * Tries Linux's own clients of NFS and 9p. They run in User-Mode Linux, a kernel that is an
 * ordinary process. It has no network but its own loopback, and sees this computer read-only.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { run } from '../../../scripts/run.ts';
import { bundle } from '../../harness/bundle.ts';

/** These are only unpacked, because an installation would start their servers on this computer. */
const DEBIAN_PACKAGES = ['user-mode-linux', 'busybox-static', 'nfs-kernel-server', 'libwrap0', 'diod', 'liblua5.1-0', 'libmunge2'];

const RUN_MS_MAX = 300_000;

/** The commands that serve /run/served, and the one that mounts it with a cache of its own. */
export const NETWORK_MOUNTS = {
  nfs: {
    serve: [
      'load nfsd nfsv4',
      // Without delegations, as on most hosted NFS, no client is told of another's changes.
      'echo 0 >/proc/sys/fs/leases-enable',
      'mount -t nfsd none /proc/fs/nfsd',
      'mkdir -p /var/lib/nfs/v4recovery',
      'touch /var/lib/nfs/etab',
      'exportfs -i -o rw,fsid=root,no_root_squash,no_subtree_check 127.0.0.1:/run/served',
      'rpc.mountd --no-nfs-version 2 --no-nfs-version 3',
      'rpc.nfsd --no-nfs-version 3 --grace-time 10',
      'echo Y >/proc/fs/nfsd/v4_end_grace',
    ],
    mount: 'mount -i -t nfs4 -o vers=4.1,addr=127.0.0.1,nosharecache 127.0.0.1:/',
  },
  '9p': {
    serve: [
      'load 9p 9pnet_fd',
      // The server passes on the type of its own file system, as QEMU does.
      'echo statfs_passthru = 1 >/run/diod.conf',
      'diod --foreground --no-auth --config-file /run/diod.conf --listen /run/diod --export /run/served &',
      'until [ -S /run/diod ]; do sleep 1; done',
    ],
    mount: 'mount -i -t 9p -o trans=unix,aname=/run/served /run/diod',
  },
} as const;

export type NetworkKind = keyof typeof NETWORK_MOUNTS;

export async function tryNetworkMount(kind: NetworkKind, folder: string): Promise<void> {
  if (process.arch !== 'x64' || !existsSync('/etc/debian_version')) return console.log(`${kind} was not tried: it needs Debian on x64.`);
  const [tools, init] = [join(folder, 'linux'), join(folder, 'init')];
  if (!existsSync(tools)) await unpackTools(tools);
  writeFileSync(init, initScript(kind, tools, await bundle(new URL('./two-clients.ts', import.meta.url), { folder })), { mode: 0o755 });
  const options = [
    'mem=512M',
    `uml_dir=${folder}`,
    'root=/dev/root',
    'rootfstype=hostfs',
    'ro',
    `init=${init}`,
    'quiet',
    'con=null',
    'con0=null,fd:1',
  ];
  // At its end, this kernel signals its whole process group.
  const linux = spawn(join(tools, 'usr/bin/linux.uml'), options, {
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: RUN_MS_MAX,
  });
  const [output] = await Promise.all([text(linux.stdout), once(linux, 'exit')]);
  assert(output.includes('the clients have ended with 0'), output);
  console.log(`${kind}: the other client was refused while the holder answered, took over when it did not, and no write was lost.`);
}

async function unpackTools(folder: string): Promise<void> {
  mkdirSync(folder);
  await run(folder, 'apt-get', 'download', ...DEBIAN_PACKAGES);
  for (const file of readdirSync(folder)) await run(folder, 'dpkg', '--extract', file, '.');
}

function initScript(kind: NetworkKind, tools: string, program: string): string {
  const { serve, mount } = NETWORK_MOUNTS[kind];
  return `#!/bin/sh
export PATH=${tools}/usr/sbin:${tools}/usr/bin:${tools}/bin:/usr/bin:/bin LD_LIBRARY_PATH=${tools}/usr/lib/x86_64-linux-gnu
mount -t proc none /proc
for path in /run /var/lib; do mount -t tmpfs none $path; done
mkdir /run/served /run/here /run/there /run/lib
mount -t tmpfs none /run/served
# modprobe looks only in /lib/modules.
cp $(command -v busybox) /run
mount --bind ${tools}/usr/lib/uml /run/lib
load() { busybox chroot /run /busybox modprobe -a "$@"; }
busybox ip link set lo up
${serve.join('\n')}
${mount} /run/here && ${mount} /run/there && ${process.execPath} ${program} /run/here /run/there
echo the clients have ended with $?
sleep 1
busybox poweroff -f -n
`;
}
