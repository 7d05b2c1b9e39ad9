/**
 * Explores every world (state of the model) within a scope, and stops at the first violation.
 *
 * Breadth-first search finds the shortest counterexample. It keeps one level of worlds, plus 6
 * bytes per world to reconstruct the path. Depth-first search keeps only the current path. Both
 * visit each world once, so their counts agree if the scope is exhausted.
 */

import { type Action, actionsOf, perform } from './actions.js';
import { describeAction } from './describe-action.js';
import { Draft } from './draft.js';
import { FingerprintSet } from './fingerprint-set.js';
import { Fingerprinter } from './fingerprinter.js';
import { pastWorlds } from './histories.js';
import { nameZxid } from './properties.js';
import type { Scope } from './scope.js';
import { PropertyViolation } from './violation.js';
import { fingerprintOfWorld, type World } from './world.js';

export interface ExploreOptions {
  readonly scope: Scope;
  readonly order: 'breadth' | 'depth';
  readonly statesMax: number;
  /** Called periodically during the search. */
  readonly onProgress?: (progress: Progress) => void;
}

export interface Progress {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
}

export interface Exploration extends Progress {
  /** False if the search stopped early, at a violation or at `statesMax`. */
  readonly exhausted: boolean;
  /** The number of worlds that were not expanded because they exceed the bound on elections. */
  readonly bounded: number;
  /** The number of worlds in which no action is enabled. */
  readonly ends: number;
  /** The memory that the set of fingerprints uses. */
  readonly setBytes: number;
  /** How often each kind of action was taken, and each kind of message arrived. */
  readonly happened: ReadonlyMap<string, number>;
  readonly violation: Violated | undefined;
}

export interface Violated {
  readonly property: string;
  readonly message: string;
  readonly depth: number;
  /** The steps that lead to the violation, one per line. */
  readonly trace: readonly string[];
}

interface Beginning {
  readonly name: string;
  readonly world: World;
}

const PROGRESS_EVERY = 20_000;

export function explore(options: ExploreOptions): Exploration {
  const search = new Search(options);
  return options.order === 'breadth' ? search.breadthFirst() : search.depthFirst();
}

class Search {
  readonly #options: ExploreOptions;
  readonly #scope: Scope;
  readonly #fingerprinter = new Fingerprinter();
  readonly #seen = new FingerprintSet();
  readonly #happened = new Map<string, number>();
  readonly #beginnings: readonly Beginning[];
  #transitions = 0;
  #depth = 0;
  #bounded = 0;
  #ends = 0;

  constructor(options: ExploreOptions) {
    this.#options = options;
    this.#scope = options.scope;
    this.#beginnings = beginnings(options.scope, this.#fingerprinter);
  }

  breadthFirst(): Exploration {
    const paths = new Paths();
    let level: World[] = [];
    this.#beginnings.forEach(({ world }, index) => {
      if (!this.#seen.add(fingerprintOfWorld(this.#fingerprinter, world))) return;
      level.push(world);
      paths.add(index, 0);
    });
    let first = 0;
    for (let depth = 0; level.length > 0; depth++) {
      this.#depth = depth;
      const next: World[] = [];
      for (let i = 0; i < level.length; i++) {
        if (this.#seen.size >= this.#options.statesMax) return this.#result(undefined, false);
        const world = level[i] as World;
        // Release each world as soon as it is expanded.
        level[i] = undefined as unknown as World;
        const parent = first + i;
        const violation = this.#expand(world, (child, choice) => {
          next.push(child);
          paths.add(parent, choice);
        });
        if (violation !== undefined) {
          const [beginning, ...choices] = paths.to(parent, this.#beginnings.length);
          return this.#result(this.#explain(beginning as number, [...choices, violation.choice], violation.error), false);
        }
      }
      first += level.length;
      level = next;
    }
    return this.#result(undefined, true);
  }

  depthFirst(): Exploration {
    for (const [index, { world }] of this.#beginnings.entries()) {
      if (!this.#seen.add(fingerprintOfWorld(this.#fingerprinter, world))) continue;
      const path: Branch[] = [this.#branch(world)];
      while (path.length > 0) {
        const branch = path[path.length - 1] as Branch;
        const action = branch.actions[branch.next++];
        if (action === undefined) {
          path.pop();
          continue;
        }
        if (this.#seen.size >= this.#options.statesMax) return this.#result(undefined, false);
        const child = this.#performAction(branch.world, action);
        if (child instanceof PropertyViolation) {
          const choices = path.map(({ next }) => next - 1);
          return this.#result(this.#explain(index, choices, child), false);
        }
        if (child === undefined || !this.#seen.add(fingerprintOfWorld(this.#fingerprinter, child))) continue;
        path.push(this.#branch(child));
        this.#depth = Math.max(this.#depth, path.length - 1);
      }
    }
    return this.#result(undefined, true);
  }

  #branch(world: World): Branch {
    return { world, actions: this.#enabledActions(world), next: 0 };
  }

  #enabledActions(world: World): readonly Action[] {
    if (isBeyond(world, this.#scope)) {
      this.#bounded++;
      return [];
    }
    const actions = actionsOf(world, this.#scope);
    if (actions.length === 0) this.#ends++;
    return actions;
  }

  #expand(world: World, onNew: (child: World, choice: number) => void): { choice: number; error: PropertyViolation } | undefined {
    const actions = this.#enabledActions(world);
    for (let choice = 0; choice < actions.length; choice++) {
      const child = this.#performAction(world, actions[choice] as Action);
      if (child instanceof PropertyViolation) return { choice, error: child };
      if (child !== undefined && this.#seen.add(fingerprintOfWorld(this.#fingerprinter, child))) onNew(child, choice);
    }
    return undefined;
  }

  #performAction(world: World, action: Action): World | PropertyViolation | undefined {
    this.#transitions++;
    if (this.#transitions % PROGRESS_EVERY === 0) this.#options.onProgress?.(this.#progress());
    const kind = kindOf(world, action);
    this.#happened.set(kind, (this.#happened.get(kind) ?? 0) + 1);
    try {
      return perform(world, action, { scope: this.#scope, fingerprinter: this.#fingerprinter });
    } catch (error) {
      if (error instanceof PropertyViolation) return error;
      throw error;
    }
  }

  #progress(): Progress {
    return { states: this.#seen.size, transitions: this.#transitions, depth: this.#depth };
  }

  #result(violation: Violated | undefined, exhausted: boolean): Exploration {
    const counts = { bounded: this.#bounded, ends: this.#ends, setBytes: this.#seen.bytes, happened: this.#happened };
    return { ...this.#progress(), ...counts, exhausted, violation };
  }

  /** Replays the path to a violation and describes its steps. */
  #explain(beginning: number, choices: readonly number[], error: PropertyViolation): Violated {
    const { name, world: start } = this.#beginnings[beginning] as Beginning;
    const trace = [`begins with ${name}`];
    let world = start;
    for (const choice of choices) {
      const action = actionsOf(world, this.#scope)[choice] as Action;
      const line = describeAction(world, action);
      const child = this.#performAction(world, action);
      if (child === undefined || child instanceof PropertyViolation) {
        trace.push(line);
        break;
      }
      trace.push(line, ...changes(world, child));
      world = child;
    }
    return { property: error.property, message: error.message, depth: choices.length, trace };
  }
}

interface Branch {
  readonly world: World;
  readonly actions: readonly Action[];
  next: number;
}

/** The parent and the action through which each world was first reached. */
class Paths {
  #parents = new Uint32Array(1 << 16);
  #choices = new Uint16Array(1 << 16);
  #length = 0;

  add(parent: number, choice: number): void {
    if (this.#length === this.#parents.length) {
      const parents = new Uint32Array(this.#length * 2);
      parents.set(this.#parents);
      this.#parents = parents;
      const choices = new Uint16Array(this.#length * 2);
      choices.set(this.#choices);
      this.#choices = choices;
    }
    this.#parents[this.#length] = parent;
    this.#choices[this.#length++] = choice;
  }

  /** Returns the initial world's index and the choices from there. Initial worlds come first. */
  to(index: number, beginnings: number): number[] {
    const path: number[] = [];
    let at = index;
    while (at >= beginnings) {
      path.push(this.#choices[at] as number);
      at = this.#parents[at] as number;
    }
    path.push(this.#parents[at] as number);
    return path.reverse();
  }
}

function beginnings(scope: Scope, fingerprinter: Fingerprinter): Beginning[] {
  const pasts = pastWorlds(scope);
  const chosen = scope.from !== 'start' ? pasts : pasts.slice(0, 1);
  return chosen.map(({ name, world }) => {
    const draft = new Draft(world, scope);
    for (const { sid } of world.servers) draft.start(sid);
    return { name, world: draft.finish(fingerprinter) };
  });
}

/** Returns true if a server exceeds the bound on election rounds, which are otherwise endless. */
function isBeyond(world: World, scope: Scope): boolean {
  return scope.from === 'start' && world.servers.some(({ peer }) => peer !== undefined && peer.state.electionEpoch > scope.elections);
}

function kindOf(world: World, action: Action): string {
  if (action.type === 'complete' && world.servers[action.sid - 1]?.lane.slice(0, action.count).some(({ type }) => type === 'saveMark'))
    return 'vote given back';
  if (action.type === 'complete' && world.servers[action.sid - 1]?.lane.slice(0, action.count).some(({ type }) => type === 'mend'))
    return 'store mended';
  if (action.type !== 'receive') return action.type === 'timer' ? `timer ${action.name}` : action.type;
  const wire = world.wires[action.wire];
  const message = action.end === 'learner' ? wire?.toLearner[0] : wire?.opened ? wire.toLeader[0] : undefined;
  return message?.type ?? 'OPEN';
}

/** Describes the changes of status and the commits that a step caused. */
function changes(before: World, after: World): string[] {
  const lines: string[] = [];
  for (const { sid, peer } of after.servers) {
    const was = before.servers[sid - 1]?.peer?.status;
    const is = peer?.status;
    if (is === undefined || is === was) continue;
    const leader = is.leader === undefined || is.leader === sid ? '' : ` ${is.leader}`;
    lines.push(`    S${sid} is ${is.state}${leader}${is.serving ? `, serving in epoch ${is.epoch}` : ''}`);
  }
  for (const { zxid } of after.committed.slice(before.committed.length)) lines.push(`    ${nameZxid(zxid)} is committed`);
  return lines;
}
