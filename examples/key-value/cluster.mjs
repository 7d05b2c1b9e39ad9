// The processes of the demo, on loopback and in a temporary folder, and a client for them.
/** @import { ChildProcess } from 'node:child_process' */
import { fork } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const PORTS_PER_SERVER = 3;
const PATIENCE_MS = 90_000;

export class Cluster {
  #folder = mkdtempSync(join(tmpdir(), 'key-value-'));
  /** @type {Map<number, ChildProcess>} */
  #running = new Map();
  #firstPort;

  /** @param {number} firstPort */
  constructor(firstPort) {
    this.#firstPort = firstPort;
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
    process.on('exit', () => {
      for (const child of this.#running.values()) child.kill('SIGKILL');
      rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
    });
  }

  /** @param {number} sidMax the highest sid that needs ports. */
  static async create(sidMax) {
    for (let tries = 0; tries < 100; tries++) {
      const first = randomInt(30_000, 32_000);
      const ports = Array.from({ length: sidMax * PORTS_PER_SERVER }, (_, i) => first + i);
      if ((await Promise.all(ports.map(isFree))).every(Boolean)) return new Cluster(first);
    }
    throw new Error('too few ports from 30,000 on are free');
  }

  /** @param {number} sid */
  addressOf(sid) {
    return `127.0.0.1:${this.#firstPort + (sid - 1) * PORTS_PER_SERVER}`;
  }

  /**
   * Starts a server, and resolves when it serves.
   *
   * @param {number} sid
   * @param {readonly number[]} voters
   */
  async start(sid, voters) {
    const peers = voters.map((voter) => `${voter}=${this.addressOf(voter)}`).join();
    const args = ['--sid', String(sid), '--peers', peers, '--data', this.#folder, '--snapshot-every', '200'];
    if (!voters.includes(sid)) args.push('--join', this.addressOf(sid));
    const child = fork(new URL('server.mjs', import.meta.url), args, { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
    child.once('exit', (code, signal) => {
      if (!child.killed) throw new Error(`server ${sid} has ended by itself, with ${code ?? signal}`);
    });
    this.#running.set(sid, child);
    await this.call('GET', '/keys/any', { sid });
  }

  /** @param {number} sid */
  async kill(sid) {
    const child = this.#running.get(sid);
    this.#running.delete(sid);
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  }

  /**
   * Repeats a request until a server answers it. Returns the body, which is empty after a 404.
   *
   * @param {string} method
   * @param {string} path
   * @param {{ body?: string, sid?: number }} options without a sid, each try draws a server.
   */
  async call(method, path, { body, sid } = {}) {
    const deadline = Date.now() + PATIENCE_MS;
    for (; ; await sleep(50)) {
      const to = sid ?? pick([...this.#running.keys()]);
      try {
        const response = await fetch(`http://${this.addressOf(to)}${path}`, { method, body: body ?? null });
        const text = await response.text();
        if (response.ok || response.status === 404) return text;
        throw new Error(text);
      } catch (cause) {
        if (Date.now() > deadline) throw new Error(`${method} ${path} keeps failing, last at server ${to}`, { cause });
      }
    }
  }
}

/** @param {readonly number[]} sids */
export function pick(sids) {
  return /** @type {number} */ (sids[randomInt(sids.length)]);
}

/** @param {number} port */
function isFree(port) {
  const probe = createServer().listen(port, '127.0.0.1');
  return once(probe, 'listening').then(
    () => once(probe.close(), 'close').then(() => true),
    () => false,
  );
}
