/**
 * SASL between servers, on the election port and on the quorum port (`quorum.auth.*`). The server
 * that dials logs in. A login says who has opened a stream, but does not protect its later bytes.
 */
import type { Clock, SaslMechanism, SaslStep } from '@quorate/ports';
import type { Config, Sid } from '../../membership/config.js';
import type { ByteChannel, ByteChannelHandler } from '../byte-transport.js';
import type { ChannelPurpose } from '../violation.js';
import { LoginAcceptor } from './login-acceptor.js';
import { LoginDialler } from './login-dialler.js';
import { LoginFiller } from './login-filler.js';
import type { AcceptedStream, PeerStreams } from './peer-streams.js';

export interface PeerLoginOptions {
  /** The mechanism that checks the logins of peers (`enableSasl`). */
  readonly acceptor: SaslMechanism;
  /** The mechanism by which this server logs in (`learnerRequireSasl`), if it does. */
  readonly initiator: SaslMechanism | undefined;
  /** True to refuse peers that have not logged in (`serverRequireSasl`). */
  readonly isRequired: boolean;
  /** The host of each server with which this one was started. */
  readonly hosts: ReadonlyMap<Sid, string>;
  readonly clock: Clock;
  readonly onFailure: (failure: PeerLoginFailure) => void;
}

export interface PeerLoginFailure {
  /** `DIALLER` if this server has tried to log in, and `ACCEPTOR` if the peer has. */
  readonly role: 'DIALLER' | 'ACCEPTOR';
  /** The peer. An acceptor knows at most what the peer has claimed. */
  readonly peer: Sid | undefined;
  /** The address from which the peer has connected, if it is known. */
  readonly address?: string | undefined;
  /** The cause, in which "it" is the peer. */
  readonly reason: string;
}

export class AuthenticatedStreams implements PeerStreams {
  readonly #streams: PeerStreams;
  readonly #options: PeerLoginOptions;
  /** The last known host of every server. */
  readonly #hosts: Map<Sid, string>;
  /** The hosts in the current configurations. */
  #memberHosts: readonly string[] = [];
  /** The logins that are under way. */
  readonly #logins = new Set<{ abandon(): void }>();
  /** The last election stream on which this server has logged in at each peer. */
  readonly #electors = new Map<Sid, LoginDialler>();

  constructor(streams: PeerStreams, options: PeerLoginOptions) {
    this.#streams = streams;
    this.#options = options;
    this.#hosts = new Map(options.hosts);
  }

  start(accept: (stream: AcceptedStream) => ByteChannelHandler): void {
    const { acceptor: mechanism, isRequired, clock, onFailure } = this.#options;
    this.#streams.start((stream) => {
      const onEnd = (reason?: string, peer?: Sid): void => {
        this.#logins.delete(login);
        if (reason !== undefined) onFailure({ role: 'ACCEPTOR', peer, address: stream.address, reason });
      };
      const sinceMs = clock.now();
      const isOvertaken = (from: Sid): boolean => this.#electors.get(from)?.answersRequestOf(sinceMs) === true;
      const refusalOf = (step: SaslStep): string | undefined => this.#refusalOf(step);
      const login = new LoginAcceptor({ mechanism, isRequired, clock, stream, accept, onEnd, refusalOf, isOvertaken });
      this.#logins.add(login);
      return login;
    });
  }

  open(to: Sid, purpose: ChannelPurpose, handler: ByteChannelHandler, announced?: string): ByteChannel {
    const { initiator: mechanism, clock, onFailure } = this.#options;
    const open = (inner: ByteChannelHandler): ByteChannel => this.#streams.open(to, purpose, inner, announced);
    if (mechanism === undefined && purpose === 'LEARNER') return open(handler);
    const onEnd = (reason?: string): void => {
      this.#logins.delete(login);
      if (reason !== undefined) onFailure({ role: 'DIALLER', peer: to, reason });
    };
    const login =
      mechanism === undefined
        ? new LoginFiller({ clock, open, handler, onEnd })
        : new LoginDialler({ mechanism, peerHost: this.#hosts.get(to) ?? hostIn(announced), purpose, clock, open, handler, onEnd });
    this.#logins.add(login);
    if (purpose === 'ELECTION' && login instanceof LoginDialler) this.#electors.set(to, login);
    return login;
  }

  setConfigs(configs: readonly Config[]): void {
    const members = configs.toReversed().flatMap(({ addresses }) => [...(addresses ?? [])]);
    for (const [sid, { host }] of members) this.#hosts.set(sid, host);
    this.#memberHosts = members.map(([, { host }]) => host);
    this.#streams.setConfigs?.(configs);
  }

  stop(): void {
    for (const login of [...this.#logins]) login.abandon();
    this.#streams.stop();
  }

  /** Returns why a proven name is not that of a server (`SaslQuorumServerCallbackHandler`). */
  #refusalOf({ authenticationId: name = '', authorizationId = name }: SaslStep): string | undefined {
    if (authorizationId !== name) return `${JSON.stringify(name)} may not act under another name`;
    if (this.#options.acceptor.name !== 'GSSAPI') return undefined;
    // Every user of a realm can get a ticket for this server (CVE-2023-44981).
    const host = /^[^/@]+\/([^/@]+)@[^/@]+$/.exec(name)?.[1];
    if (host === undefined) return `the principal ${JSON.stringify(name)} must have the form service/host@REALM`;
    const isMember = [...this.#options.hosts.values(), ...this.#memberHosts].some((known) => foldedHost(known) === foldedHost(host));
    return isMember ? undefined : `the host of the principal ${JSON.stringify(name)} is in no server.N line`;
  }
}

/** Folds only ASCII letters, as DNS does. `toLowerCase` would make a k of the Kelvin sign. */
function foldedHost(host: string): string {
  return host.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}

/** Returns the host of `host:port`. */
function hostIn(address = ''): string {
  return address.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1');
}
