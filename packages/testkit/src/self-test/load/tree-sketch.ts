/**
 * The clients' shared guess at which znodes exist. It is good enough for most requests to make
 * sense. Lost replies, expired sessions and races still make it wrong often.
 */

import type { Random } from '@quorate/ports';
import { ErrorCode, OpCode, type ReplyMessage, type Request } from '@quorate/protocol';
import { pick } from '../../world/random-streams.js';

/** The number of paths to remember. The oldest is evicted first. */
const PATHS_MAX = 40;

export class TreeSketch {
  readonly #paths = new Set<string>();

  has(path: string): boolean {
    return this.#paths.has(path);
  }

  /** Picks a path that satisfies `fits`, or returns undefined if there is none. */
  pick(random: Random, fits: (path: string) => boolean): string | undefined {
    const paths = [...this.#paths].filter(fits);
    return paths.length === 0 ? undefined : pick(random, paths);
  }

  isLeaf(path: string): boolean {
    for (const other of this.#paths) if (other[path.length] === '/' && other.startsWith(path)) return false;
    return true;
  }

  /** Updates the sketch from a reply. */
  heard(request: Request, { err, response }: ReplyMessage): void {
    if (response?.type === OpCode.multi) {
      for (const result of response.results) if ('path' in result) this.#add(result.path);
    } else if (request.type === OpCode.delete) {
      if (err === ErrorCode.OK || err === ErrorCode.NO_NODE) this.#paths.delete(request.path);
    } else if (response !== undefined && 'path' in response) {
      if (request.type !== OpCode.sync) this.#add(response.path);
    } else if ('path' in request) {
      if (err === ErrorCode.NO_NODE) this.#paths.delete(request.path);
      else if (err === ErrorCode.NODE_EXISTS) this.#add(request.path);
    }
  }

  #add(path: string): void {
    if (path.startsWith('/zookeeper')) return;
    if (!this.#paths.has(path) && this.#paths.size === PATHS_MAX) {
      const [oldest] = this.#paths;
      this.#paths.delete(oldest as string);
    }
    this.#paths.add(path);
  }
}
