/**
 * Simulates operators of three servers in virtual time. They stop and start servers, replace disks,
 * reformat, restore backups, run a member standalone and add servers.
 *
 * The decisions are made by the code behind the real commands: `foundingOf` (`quorate serve`),
 * `prepareStore` (`quorate format`), `writeBackup` and `isReady` (the admin port).
 */
import { VirtualClock } from '@quorate/ports';
import { type Mark, MemoryStorage, type Storage } from '@quorate/server';
import type { ServerConfig } from '@quorate/system/internal';
import { ensembleConfigOf, foundingOf, isReady, prepareStore, readBackup, writeBackup } from '@quorate/system/internal';
import { type Application, type Completion, MemoryNetwork, Replica, type Run, type Sid } from '@quorate/zab';

export const ACTIONS = ['stop', 'start', 'replace', 'format', 'restore', 'serveAlone', 'addServers'] as const;

export interface Action {
  readonly type: (typeof ACTIONS)[number];
  readonly sid: Sid;
  /** How long the operator waits afterwards, in ticks. */
  readonly ticks: number;
}

const TICK_TIME_MS = 100;

/** How long an operator waits for the other servers before replacing a disk, in ticks. */
const READY_TICKS_MAX = 50;

/** A disk. Its mark tells whether its server belongs to an ensemble. */
class Disk extends MemoryStorage {
  mark: Mark | undefined;

  override saveMark(mark: Mark | undefined, done: Completion): void {
    this.mark = mark;
    super.saveMark(mark, done);
  }
}

/** An application that records the delivered payloads. */
class Texts implements Application {
  all: string[] = [];
  deliver({ payloads }: Run): void {
    for (const payload of payloads) this.all.push(new TextDecoder().decode(payload));
  }
  snapshot(): Uint8Array[] {
    return [new TextEncoder().encode(JSON.stringify(this.all))];
  }
  restore(pieces: readonly Uint8Array[]): void {
    this.all = JSON.parse(new TextDecoder().decode(Buffer.concat(pieces)));
  }
  onStatus(): void {}
}

export class Operators {
  readonly #clock = new VirtualClock();
  #network = new MemoryNetwork({ clock: this.#clock });
  readonly #disks = new Map<Sid, Disk>();
  /** The servers that have been ready at least once with their current disk. */
  readonly #wereReady = new Set<Sid>();
  readonly #running = new Map<Sid, { readonly replica: Replica; readonly texts: Texts; readonly isAlone: boolean }>();
  /** The writes acknowledged by the ensemble, and by members that ran standalone. */
  readonly acknowledged: string[] = [];
  acknowledgedAlone: { readonly sid: Sid; readonly text: string }[] = [];
  /** Members that did not start because their store knows other voters. */
  refused = 0;
  #backup: Uint8Array | undefined;
  #voters: readonly Sid[];
  #seed: number;
  #writes = 0;

  constructor(voters: readonly Sid[], seed: number) {
    this.#voters = voters;
    this.#seed = seed;
  }

  get isServing(): boolean {
    return [...this.#running.values()].some(({ replica, isAlone }) => replica.isServingLeader && !isAlone);
  }

  /** Calls `begin`, and then writes once. */
  async settle(): Promise<void> {
    await this.begin();
    await this.#write();
  }

  /** Restarts every configured server, and waits a limited time for a leader. */
  async begin(): Promise<void> {
    for (const sid of [...this.#running.keys()]) this.#stop(sid);
    for (const sid of this.#voters) this.#start(sid);
    for (let round = 0; round < 20 && !this.isServing; round++) await this.#wait(10);
    await this.#wait(20);
  }

  async do({ type, sid: wanted, ticks }: Action): Promise<void> {
    const sid = this.#voters.includes(wanted) ? wanted : (this.#voters[0] as Sid);
    switch (type) {
      case 'stop':
        this.#stop(sid);
        break;
      case 'start':
        this.#start(sid);
        break;
      case 'replace':
        await this.#replace(sid);
        this.#start(sid);
        break;
      case 'format':
        // This mirrors a container's entry script: format … || true; serve.
        this.#stop(sid);
        await this.#prepare(sid);
        this.#start(sid);
        break;
      case 'restore':
        if (this.#backup === undefined || !(await this.#replace(sid))) break;
        await this.#prepare(sid, this.#backup);
        this.#start(sid);
        break;
      case 'serveAlone':
        // Before the ensemble exists, this would create two equally valid ones.
        if (sid !== 1 && !this.#isMember(1)) break;
        this.#stop(sid);
        this.#start(sid, { sid, dataDir: NO_FOLDER });
        await this.#wait(10);
        await this.#write();
        this.#stop(sid);
        break;
      case 'addServers':
        // Servers are added only when all others can vote. Each server reads the new configuration
        // at its next start.
        if (!this.#voters.every((each) => this.#isMember(each))) break;
        this.#voters = this.#voters.length === 1 ? [1, 2, 3] : [1, 2, 3, 4];
        this.#wereReady.clear();
        break;
    }
    await this.#wait(ticks);
    await this.#write();
  }

  /**
   * Returns the lost writes: those of the ensemble that its leader lacks, and standalone ones that
   * are on no disk.
   */
  async lost(): Promise<string[]> {
    const leader = [...this.#running.values()].find(({ replica }) => replica.isServingLeader);
    const somewhere = new Set((await Promise.all([...this.#disks.values()].map((disk) => this.#textsOn(disk)))).flat());
    return [
      ...this.acknowledged.filter((text) => leader?.texts.all.includes(text) === false),
      ...this.acknowledgedAlone.flatMap(({ text }) => (somewhere.has(text) ? [] : text)),
    ];
  }

  async #textsOn(disk: Disk): Promise<string[]> {
    const texts = new Texts();
    disk.recover((image) => {
      if (image instanceof Error) throw image;
      if (image.snapshot !== undefined) texts.restore(image.snapshot.pieces);
      for (const run of image.runs) texts.deliver(run);
    });
    await this.#wait(0);
    return texts.all;
  }

  /**
   * Returns true if a server votes in the ensemble. A server that ran standalone on a new disk
   * belongs to a different ensemble.
   */
  #isMember(sid: Sid): boolean {
    const { voters = [], isPending = false } = this.#disks.get(sid)?.mark ?? { isPending: true };
    return !isPending && (voters.length > 1 || this.#voters.length === 1);
  }

  #stop(sid: Sid): void {
    this.#running.get(sid)?.replica.stop();
    this.#running.delete(sid);
  }

  #start(sid: Sid, config: ServerConfig = this.#configOf(sid)): void {
    if (this.#running.has(sid)) return;
    const texts = new Texts();
    const random = { uint32: () => ++this.#seed };
    const replica = new Replica({
      ...{ sid, config: ensembleConfigOf(config), founding: foundingOf(config, random), tickTimeMs: TICK_TIME_MS },
      ...{ transport: this.#network.transport(sid), storage: this.#diskOf(sid), clock: this.#clock, application: texts },
      onFailure: () => {
        this.refused++;
        this.#running.delete(sid);
      },
    });
    this.#running.set(sid, { replica, texts, isAlone: config.servers === undefined });
    replica.start();
  }

  /** Returns the configuration that a zoo.cfg would give. */
  #configOf(self: Sid): ServerConfig {
    const servers = this.#voters.map((sid) => ({ sid, host: 'server', quorumPort: 1, electionPort: 2 }));
    return { sid: self, servers, dataDir: NO_FOLDER, autocreate: true };
  }

  #diskOf(sid: Sid): Disk {
    const disk = this.#disks.get(sid) ?? new Disk({ clock: this.#clock });
    this.#disks.set(sid, disk);
    return disk;
  }

  /**
   * Replaces a disk once all other servers have been ready with theirs. Returns false if they were
   * not ready in time.
   */
  async #replace(sid: Sid): Promise<boolean> {
    const others = this.#voters.filter((other) => other !== sid);
    const areReady = (): boolean => others.every((other) => this.#wereReady.has(other));
    const end = this.#clock.now() + READY_TICKS_MAX * TICK_TIME_MS;
    while (!areReady() && this.#clock.step(end)) this.#recordReady();
    if (others.length === 0 || !areReady()) return false;
    this.#stop(sid);
    this.#disks.delete(sid);
    this.#wereReady.delete(sid);
    // These writes existed only on the replaced disk.
    this.acknowledgedAlone = this.acknowledgedAlone.filter((each) => each.sid !== sid);
    return true;
  }

  async #prepare(sid: Sid, backup?: Uint8Array): Promise<void> {
    let isDone = false;
    const prepared = prepareStore(this.#diskOf(sid) as Storage, 'orders', backup && readBackup(backup)).catch(() => {});
    void prepared.then(() => {
      isDone = true;
    });
    while (!isDone) {
      this.#clock.step(this.#clock.now());
      await Promise.resolve();
    }
  }

  async #wait(ticks: number): Promise<void> {
    const end = this.#clock.now() + ticks * TICK_TIME_MS;
    while (this.#clock.step(end)) this.#recordReady();
  }

  /** Records the servers whose admin port would report them ready. */
  #recordReady(): void {
    for (const [sid, { replica, isAlone }] of this.#running) if (!isAlone && isReady(replica, sid)) this.#wereReady.add(sid);
  }

  /** Writes once at every serving leader. */
  async #write(): Promise<void> {
    for (const [sid, { replica, texts, isAlone }] of [...this.#running]) {
      if (!replica.isServingLeader) continue;
      const text = `write ${++this.#writes}`;
      replica.propose(new TextEncoder().encode(text));
      await this.#wait(2);
      if (!texts.all.includes(text)) continue;
      if (isAlone) this.acknowledgedAlone.push({ sid, text });
      else this.acknowledged.push(text);
      if (!isAlone) this.#backup ??= Buffer.concat([...writeBackup(replica.lastDelivered, texts.snapshot())]);
    }
  }
}

/** A placeholder; nothing is read from it. */
const NO_FOLDER = '/no/such/folder';
