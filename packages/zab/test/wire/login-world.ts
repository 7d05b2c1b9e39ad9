/** Servers that log in at each other over memory, by a mechanism that a test can follow. */
import { type SaslMechanism, type SaslStep, VirtualClock } from '@quorate/ports';
import { encodeUtf8 } from '@quorate/protocol/internal';

export type Script = (token: string, step: number) => (Omit<SaslStep, 'token'> & { readonly token: string | null }) | Error | 'SILENT';

/** Creates mechanisms whose steps take virtual time, and counts their open exchanges. */
export class Mechanisms {
  readonly clock = new VirtualClock();
  readonly hostsAsked: string[] = [];
  openExchanges = 0;
  stepMs = 1;

  of(script: Script, name = 'TEST'): SaslMechanism {
    return {
      name,
      begin: (peerHost) => {
        let steps = 0;
        this.hostsAsked.push(peerHost);
        this.openExchanges++;
        return {
          step: (token, done) => {
            const result = script(String.fromCharCode(...token.subarray(0, 100)), steps++);
            if (result === 'SILENT') return;
            const step = result instanceof Error ? result : { ...result, token: result.token === null ? null : encodeUtf8(result.token) };
            this.clock.setTimer(this.stepMs, () => done(step));
          },
          close: () => void this.openExchanges--,
        };
      },
    };
  }
}

/** Logs in like DIGEST-MD5, whose last token is the acceptor's. */
export const loginWith =
  (password: string): Script =>
  (token, step) => {
    if (step < 2) return { token: step === 0 ? '' : password, isComplete: false };
    return token === 'proof' ? { token: null, isComplete: true } : new Error('the proof is wrong');
  };

export const acceptAs =
  (authenticationId: string, authorizationId = authenticationId): Script =>
  (token, step) => {
    if (step === 0) return { token: 'challenge', isComplete: false };
    return token === 'secret' ? { token: 'proof', isComplete: true, authenticationId, authorizationId } : new Error('wrong password');
  };
