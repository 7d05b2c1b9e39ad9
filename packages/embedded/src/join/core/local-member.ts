/** One run of a server under one sid: its channels, and its autopilot if it leads. */

import { isError } from '@quorate/ports/internal';
import { borrowing } from '@quorate/protocol/internal';
import type { Completion, Config, Server } from '@quorate/server';
import { framed, paced } from '@quorate/zab/internal';
import { Autopilot } from './autopilot.js';
import { Channels } from './channels.js';
import type { Directory } from './directory.js';
import type { Greeting, Phase, ProcessState, Settled } from './greeting.js';
import type { Host, LocalServer, LocalServerOptions, Settings } from './host.js';
import type { Identity } from './identity.js';
import { idOf } from './roster.js';

interface LocalMemberOptions {
  readonly host: Host;
  readonly settings: Settings;
  readonly identity: Identity;
  readonly directory: Directory;
  /** Returns the newest committed configuration that the instance knows. */
  config(): Config;
  /** Receives each configuration that the server knows to be committed. */
  onConfig(config: Config): void;
  onStatus(server: Server): void;
  onEnd(error: Error): void;
}

export class LocalMember {
  readonly channels: Channels;
  readonly #options: LocalMemberOptions;
  #local: LocalServer | undefined;
  #isClosed = false;
  #autopilot: Autopilot | undefined;
  /** The result of the last step of `#autopilot`, unless the status has changed since. */
  #verdict: Settled | undefined;

  constructor(options: LocalMemberOptions) {
    this.#options = options;
    this.channels = new Channels({ ...options, clock: options.host.clock });
  }

  /** The server; undefined until it has started. */
  get server(): Server | undefined {
    return this.#local?.server;
  }

  /** The verdict of this server, if it leads and plans no change. */
  get verdict(): Settled | undefined {
    return this.#verdict;
  }

  /** The leader's latest greeting; undefined if this server leads or knows no leader. */
  get leader(): Greeting | undefined {
    const { directory, config } = this.#options;
    const sid = this.server?.status.leader;
    return sid === undefined ? undefined : directory.greetingOf(idOf(config(), sid));
  }

  /** The latest verdict of the leader that this server serves under. */
  get settled(): Settled | undefined {
    return this.server?.status.serving === true ? (this.#verdict ?? this.leader?.settled) : undefined;
  }

  get state(): ProcessState['server'] {
    if (this.server === undefined) return undefined;
    const { status, lastLoggedZxid } = this.server;
    const epoch = status.serving ? status.epoch : undefined;
    return { epoch, leads: status.state === 'LEADING', votes: status.votes, lastZxid: lastLoggedZxid };
  }

  start(server: Pick<LocalServerOptions, 'sid' | 'config' | 'autocreate' | 'tokens'>, done: Completion): void {
    const { host, onConfig, onStatus, onEnd } = this.#options;
    const { sid } = server;
    const onViolation = (violation: object): void => host.log.warn({ sid, violation }, 'a peer was cut off');
    const setConfigs = ([committed]: readonly Config[]): void => onConfig(committed as Config);
    const wire = framed(this.channels, { sid, clock: host.clock, random: host.random, onViolation });
    const transport = borrowing({ ...paced(wire, host.clock), setConfigs });
    const options: LocalServerOptions = {
      ...server,
      transport,
      onStatus: (changed) => {
        this.#verdict = undefined;
        if (!this.#isClosed) onStatus(changed);
      },
      onEnd: (error) => {
        if (!this.#isClosed) onEnd(error);
      },
    };
    host.startServer(options, (result) => {
      if (isError(result)) return done(result);
      this.#local = result;
      done();
    });
  }

  step(phase: Phase, hasSickDisk: boolean): void {
    const { server } = this;
    if (server?.status.state === 'LEADING') this.#autopilot ??= new Autopilot(server, this.#options);
    else this.#autopilot = undefined;
    this.#verdict = this.#autopilot?.step(phase, hasSickDisk);
  }

  close(done: () => void): void {
    this.#isClosed = true;
    if (this.#local === undefined) done();
    else this.#local.close(done);
  }
}
