/**
 * Sends malformed input to every port of a running process. The process must answer or close each
 * connection, stay alive, keep serving its clients, and leak no memory.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect as connectSocket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from '@quorate/client';
import { connect } from '@quorate/node';
import { type Random, randomBelow, SeededRandom } from '@quorate/ports';
import { bundle, inTemporaryFolder } from '../../../harness/bundle.ts';
import { inParallel } from '../../../harness/parallel.ts';
import type { FuzzTarget } from '../target.ts';
import { fuzzTargets } from '../targets.ts';
import { PortInputs } from './inputs.ts';
import type { PortKind, Served, ServedPort } from './served.ts';

/** The number of concurrent connections. */
const AT_ONCE = 24;
/** How long the fuzzer waits for the first answer, and then for more, before it half-closes. */
const PATIENCE_MS = 300;
const MORE_MS = 20;
/** The longest time that a connection may stay open. */
const CLOSE_MS_MAX = 30_000;
/** The longest time that a well-behaved client may wait for an answer. */
const ANSWER_MS_MAX = 30_000;
const SESSION_TIMEOUT_MS = 60_000;
const REQUEST_EVERY_MS = 50;
/** The most that memory may grow after the first third of the inputs. */
const GROWTH_BYTES_MAX = 16 * 1024 * 1024;
const MEBIBYTE = 1024 * 1024;
const HOST = '127.0.0.1';

interface Fates {
  answered: number;
  closed: number;
}

/** Sends `count` inputs to the ports, and returns the faults. */
export async function tryPorts(count: number, seed: number): Promise<readonly string[]> {
  const targets = await fuzzTargets(seed);
  return inTemporaryFolder(async (folder) => {
    const program = await bundle(new URL('./served.ts', import.meta.url), { folder });
    const child = fork(program, { execArgv: ['--enable-source-maps'] });
    try {
      return await new Trial(child, count, seed, targets).run();
    } finally {
      child.kill('SIGKILL');
    }
  });
}

class Trial {
  readonly #child: ChildProcess;
  readonly #count: number;
  readonly #random: Random;
  readonly #inputs: PortInputs;
  readonly #faults: string[] = [];
  readonly #fates = new Map<PortKind, Fates>();
  /** The time that each write and read of a well-behaved client took. */
  readonly #waitsMs: number[] = [];
  #isOver = false;

  constructor(child: ChildProcess, count: number, seed: number, targets: readonly FuzzTarget[]) {
    this.#child = child;
    this.#count = count;
    this.#random = new SeededRandom(seed);
    this.#inputs = new PortInputs(targets, this.#random);
  }

  async run(): Promise<readonly string[]> {
    const ended = once(this.#child, 'exit').then(([code]) => this.#fail(`the process ended with ${code}`));
    const { ports, ensembles } = (await Promise.race([once(this.#child, 'message').then(([served]) => served), ended])) as Served;
    const clients = await Promise.all(ensembles.map((hosts) => connect(hosts, { sessionTimeoutMs: SESSION_TIMEOUT_MS })));
    const uses = clients.map((client) => this.#runClient(client));
    await Promise.race([this.#send(ports), ended]);
    this.#isOver = true;
    await Promise.race([Promise.all(uses), ended]);
    for (const [kind, { answered, closed }] of this.#fates) console.log(`port ${kind}: ${answered} answered, ${closed} closed`);
    const waits = this.#waitsMs.sort((one, other) => one - other);
    const at = (share: number): string => `${Math.round(waits[Math.floor(share * (waits.length - 1))] ?? 0)} ms`;
    console.log(`ports: clients wrote and read ${waits.length} times meanwhile, median ${at(0.5)}, longest ${at(1)}`);
    return this.#faults;
  }

  async #send(ports: readonly ServedPort[]): Promise<void> {
    const third = Math.ceil(this.#count / 3);
    await this.#sendSome(ports, third);
    const before = await this.#readMemory();
    await this.#sendSome(ports, this.#count - third);
    const after = await this.#readMemory();
    console.log(`ports: memory ${mebibytes(before)} after a third of ${this.#count} inputs, ${mebibytes(after)} at the end`);
    if (after - before > GROWTH_BYTES_MAX) this.#fail(`memory grew by ${mebibytes(after - before)}`);
  }

  async #sendSome(ports: readonly ServedPort[], count: number): Promise<void> {
    const tasks = Array.from({ length: count }, (_, i) => () => this.#sendInput(ports[i % ports.length] as ServedPort));
    await inParallel(AT_ONCE, tasks);
  }

  async #sendInput({ kind, port }: ServedPort): Promise<void> {
    if (this.#faults.length > 0) return;
    const isAnswered = kind === 'peer by UDP' ? await sendDatagrams(port, this.#inputs.datagrams()) : await this.#converse(kind, port);
    const fates = this.#fates.get(kind) ?? { answered: 0, closed: 0 };
    this.#fates.set(kind, fates);
    if (isAnswered) fates.answered++;
    else fates.closed++;
  }

  /** Sends an input in two parts, and waits for the close. Returns true if it got an answer. */
  #converse(kind: PortKind, port: number): Promise<boolean> {
    const bytes = this.#inputs.next(kind);
    const cut = randomBelow(this.#random, bytes.length + 1);
    const isRude = randomBelow(this.#random, 8) === 0;
    return new Promise((resolve) => {
      let isAnswered = false;
      const socket = connectSocket(port, HOST);
      const timer = setTimeout(() => {
        this.#fail(`a connection to port ${kind} stays open after ${Buffer.from(bytes).toString('hex')}`);
        socket.destroy();
      }, CLOSE_MS_MAX);
      socket.write(bytes.subarray(0, cut));
      socket.once('connect', () => {
        if (isRude) return socket.resetAndDestroy();
        socket.write(bytes.subarray(cut));
        const goodbye = setTimeout(() => socket.end(), PATIENCE_MS);
        return socket.once('data', () => {
          clearTimeout(goodbye);
          setTimeout(() => socket.end(), MORE_MS);
        });
      });
      socket.on('data', () => {
        isAnswered = true;
      });
      socket.on('error', () => {});
      socket.once('close', () => {
        clearTimeout(timer);
        resolve(isAnswered);
      });
    });
  }

  /** Writes and reads as a well-behaved client until the fuzzing ends. */
  async #runClient(client: Client): Promise<void> {
    const session = client.session?.id;
    try {
      const path = '/used';
      await client.create(path, '');
      for (let n = 0; !this.#isOver && this.#faults.length === 0; n++) {
        const signal = AbortSignal.timeout(ANSWER_MS_MAX);
        const startedAt = performance.now();
        await client.setData(path, String(n), { signal });
        const { data } = await client.getData(path, { signal });
        this.#waitsMs.push(performance.now() - startedAt);
        if (new TextDecoder().decode(data) !== String(n)) this.#fail(`a client did not read what it had written`);
        await sleep(REQUEST_EVERY_MS);
      }
      if (client.session?.id !== session) this.#fail(`a client has lost its session`);
    } catch (error) {
      this.#fail(`a client was not served: ${(error as Error).message}`);
    } finally {
      await client.close().catch(() => {});
    }
  }

  async #readMemory(): Promise<number> {
    this.#child.send('memory');
    const [bytes] = (await once(this.#child, 'message')) as [number];
    return bytes;
  }

  #fail(what: string): void {
    if (!this.#isOver) this.#faults.push(what);
  }
}

async function sendDatagrams(port: number, datagrams: readonly Uint8Array[]): Promise<boolean> {
  const socket = createSocket('udp4');
  let isAnswered = false;
  socket.on('error', () => {});
  socket.on('message', () => {
    isAnswered = true;
  });
  for (const datagram of datagrams) await new Promise((done) => socket.send(datagram, port, HOST, done));
  await sleep(1);
  socket.close();
  return isAnswered;
}

function mebibytes(bytes: number): string {
  return `${(bytes / MEBIBYTE).toFixed(1)} MiB`;
}
