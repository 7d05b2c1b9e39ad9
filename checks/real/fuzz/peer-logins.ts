/** Fuzz targets for SASL between servers: both ends, on the election port and the quorum port. */
import { encodeUtf8, JuteWriter, ProtocolError } from '@quorate/protocol/internal';
import type { ByteChannel, ByteChannelHandler, ChannelPurpose, PeerStreams } from '@quorate/zab';
import { AuthenticatedStreams } from '@quorate/zab/internal';
import { encodeLoginPacket, LoginStatus } from '../../../packages/zab/src/wire/zookeeper/login-packet.ts';
import { writeElectionHello } from '../../../packages/zab/src/wire/zookeeper/zookeeper-election.ts';
import { acceptAs, loginWith, Mechanisms } from '../../../packages/zab/test/wire/login-world.ts';
import type { FuzzTarget } from './target.ts';

const IGNORING: ByteChannelHandler = { onBytes() {}, onClose() {} };
const AFTERWARDS = new Uint8Array(40);

const packet = (status: LoginStatus, text: string): Uint8Array => encodeLoginPacket({ status, token: encodeUtf8(text) });
const joined = (...parts: readonly Uint8Array[]): Uint8Array => new Uint8Array(Buffer.concat(parts));

export function peerLoginTargets(): readonly FuzzTarget[] {
  const writer = new JuteWriter();
  writeElectionHello(writer, 2, '127.0.0.1:3888');
  const login = joined(packet(LoginStatus.IN_PROGRESS, ''), packet(LoginStatus.IN_PROGRESS, 'secret'), AFTERWARDS);
  const answers = joined(packet(LoginStatus.IN_PROGRESS, 'challenge'), packet(LoginStatus.SUCCESS, 'proof'), AFTERWARDS);
  return [
    { name: 'peer login: at the quorum port', corpus: [login], read: (bytes) => hear('LEARNER', bytes) },
    { name: 'peer login: at the election port', corpus: [joined(writer.finish(), login)], read: (bytes) => hear('ELECTION', bytes) },
    { name: 'peer login: answers', corpus: [answers], read: (bytes) => hear('DIALLED', bytes) },
  ];
}

/** Feeds the bytes to one end in two chunks, and hangs up. Throws if the login fails. */
function hear(end: ChannelPurpose | 'DIALLED', bytes: Uint8Array): void {
  const mechanisms = new Mechanisms();
  const { clock } = mechanisms;
  const channel: ByteChannel = { send() {}, awaitRoom: (ready) => clock.defer(ready), close() {} };
  let handler = IGNORING;
  let failure: string | undefined;
  const wire: PeerStreams = {
    start(accept) {
      if (end !== 'DIALLED') handler = accept({ ...channel, purpose: end, mayBe: () => true });
    },
    open(_to, _purpose, own) {
      handler = own;
      return channel;
    },
    stop() {},
  };
  const streams = new AuthenticatedStreams(wire, {
    acceptor: mechanisms.of(acceptAs('zk')),
    initiator: mechanisms.of(loginWith('secret')),
    isRequired: true,
    hosts: new Map(),
    clock,
    onFailure: ({ reason }) => {
      failure = reason;
    },
  });
  streams.start(() => IGNORING);
  if (end === 'DIALLED') streams.open(1, 'LEARNER', IGNORING);
  for (const chunk of [bytes.subarray(0, bytes.length >> 1), bytes.subarray(bytes.length >> 1)]) {
    clock.advance(10);
    handler.onBytes(chunk);
  }
  handler.onClose();
  clock.advance(10);
  if (mechanisms.openExchanges !== 0) throw new Error('an exchange was left open');
  if (failure !== undefined) throw new ProtocolError('BAD_VALUE', failure);
}
