/** Tells the operator what a replica does. Without a logger, troubles become process warnings. */
import type { MachineError, MachineMember } from '@quorate/machine';
import { printable, realClock, type Timer } from '@quorate/ports/internal';
import type { DamageLog } from '../logging/damage-log.js';
import { DiskLog } from '../logging/disk-log.js';
import { type Logger, silent } from '../logging/logger.js';
import { WAITING_REPEAT_MS } from '../logging/waiting-text.js';

const LOOK_EVERY_MS = 1_000;
/** The time without a leader after which that is reported. Elections take less. */
const WARNING_AFTER_MS = 10_000;

export class MachineLog {
  readonly #name: string;
  readonly #log: Logger;
  readonly #damageLog: DamageLog;
  readonly #diskLog = new DiskLog({
    warn: (message) => this.#warn(`reports that ${message}`),
    info: (message) => this.#log.info({ machine: this.#name, sid: this.#member?.status.sid }, message),
  });
  #member: MachineMember | undefined;
  #timer: Timer | undefined;
  #lastStatus = '';
  /** The time at which the present trouble is reported; undefined if there is none. */
  #warnsAtMs: number | undefined;

  constructor(name: string, log: Logger, damageLog: DamageLog) {
    this.#name = name;
    this.#log = log;
    this.#damageLog = damageLog;
  }

  watch(member: MachineMember): void {
    this.#member = member;
    this.#look();
    void member.ended.then((failure) => this.#onEnd(member, failure));
  }

  /** Logs the status if it has changed. */
  onStatus(): void {
    if (this.#member === undefined) return;
    const { sid, connected, leader, voters, votes, version } = this.#member.status;
    const fields = { machine: this.#name, sid, connected, leader, voters, votes, version };
    const text = JSON.stringify(fields);
    if (text !== this.#lastStatus) this.#log.info(fields, 'status');
    this.#lastStatus = text;
    if (votes || (connected && !voters.includes(sid))) this.#damageLog.onWhole();
    this.#diskLog.look(this.#member.disks, realClock.now());
  }

  #look(): void {
    this.onStatus();
    this.#timer = realClock.setTimer(LOOK_EVERY_MS, () => this.#look());
    this.#timer.unref?.();
    const { sid, waitingFor, voters } = (this.#member as MachineMember).status;
    const outside = voters.includes(sid) ? undefined : `follows without a vote: the voters are ${voters.join(', ')}, until changeMembers`;
    const trouble = waitingFor === undefined ? outside : `is waiting: ${waitingFor}`;
    const nowMs = realClock.now();
    this.#warnsAtMs = trouble === undefined ? undefined : (this.#warnsAtMs ?? nowMs + WARNING_AFTER_MS);
    if (trouble === undefined || this.#warnsAtMs === undefined || nowMs < this.#warnsAtMs) return;
    this.#warnsAtMs = nowMs + WAITING_REPEAT_MS;
    this.#warn(trouble);
  }

  #warn(trouble: string): void {
    const sid = this.#member?.status.sid;
    const message = `replica ${sid} of ${this.#name} ${trouble}`;
    if (this.#log === silent) process.emitWarning(printable(message));
    else this.#log.warn({ machine: this.#name, sid }, message);
  }

  #onEnd({ status: { sid } }: MachineMember, failure: MachineError | undefined): void {
    this.#timer?.cancel();
    if (failure === undefined) this.#log.info({ machine: this.#name, sid }, 'closed');
    else if (this.#log === silent) process.emitWarning(printable(failure.message), { code: failure.code });
    else this.#log.error({ machine: this.#name, sid, err: failure }, 'the replica has stopped');
  }
}
