/** The figures that may be worse than in a release, because the page on upgrading says so. */
import type { Kind } from './play.ts';

export interface Exception {
  readonly kind: Kind;
  readonly figure: string;
  /** The release that has brought the change. Only comparisons across it are excused. */
  readonly since: string;
  /** The words in its section of docs/operating/upgrading.md. */
  readonly sentence: string;
}

export const EXCEPTIONS: readonly Exception[] = [
  {
    kind: 'listener',
    figure: 'repeats',
    since: '0.9.0',
    sentence: 'It runs up to four times',
  },
  {
    kind: 'queues',
    figure: 'memory of the web process, kB',
    since: '0.6.0',
    sentence: 'while the workers compute, if its memory allows',
  },
  {
    kind: 'queues',
    figure: 'request beside a busy worker, ms',
    since: '0.6.0',
    sentence: 'On a narrow link, that load can delay its calls',
  },
  {
    kind: 'beside-apache',
    figure: 'time to pass the history on, ms',
    since: '0.6.0',
    sentence: 'An Apache follower that lacks transactions always gets a snapshot',
  },
];
