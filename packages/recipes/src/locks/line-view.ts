/** A line as a client knows it: one listing, and what the client has learnt since. */
import type { Zxid } from '@quorate/protocol';
import { type LockMode, obstacleOf } from '../formats/lock-entries.js';
import { countWhile } from '../parts/sorted.js';

/** A member of the line, of any client. */
export interface Member<Kind extends string> {
  readonly name: string;
  readonly kind: Kind;
  /** The part of the name that tells the kind, such as `lock-`. */
  readonly word: string;
  /** Members of the kind `read` hold together. Any other member holds alone. */
  readonly mode: LockMode;
  /** The number at the end of the name. */
  readonly number: number;
}

/** A member of this client. */
export interface OwnMember extends Member<string> {
  readonly path: string;
  /** The txn that created the znode. Later members have greater ones. */
  readonly czxid: Zxid;
}

export class LineView {
  /** The members that the listing has shown, the first in line first. */
  readonly listed: readonly Member<string>[];
  readonly #children: ReadonlySet<string>;
  readonly #connection: AbortSignal;
  /** The members that are not known to have left, by their word, the first in line first. */
  readonly #standing = new Map<string, Member<string>[]>();

  /** @param connection the signal of the connection on which the children were listed. */
  constructor(children: readonly string[], members: Member<string>[], connection: AbortSignal) {
    this.listed = members.sort(byNumber);
    this.#children = new Set(children);
    this.#connection = connection;
    for (const member of this.listed) this.#withWord(member.word).push(member);
  }

  /** False once the connection has ended. On the next, members that have left may be back. */
  get isValid(): boolean {
    return !this.#connection.aborted;
  }

  hasChild(name: string): boolean {
    return this.#children.has(name);
  }

  /** Returns true if the listing has shown a place. Only then are all earlier members known. */
  lists(place: OwnMember): boolean {
    return this.hasChild(place.name);
  }

  /** Notes a place that may be younger than the listing. */
  add(place: OwnMember): void {
    const members = this.#withWord(place.word);
    if (!this.lists(place)) members.splice(countBefore(members, place.number), 0, place);
  }

  remove({ name, word, number }: Member<string>): void {
    const members = this.#withWord(word);
    const index = countBefore(members, number);
    if (members[index]?.name === name) members.splice(index, 1);
  }

  countBefore(number: number): number {
    let count = 0;
    for (const members of this.#standing.values()) count += countBefore(members, number);
    return count;
  }

  /** Returns the first members of the listing that are not known to have left. */
  front(count: number): Member<string>[] {
    const firsts = [...this.#standing.values()].flatMap((members) => members.slice(0, count));
    return firsts
      .filter(({ name }) => this.hasChild(name))
      .sort(byNumber)
      .slice(0, count);
  }

  /** Returns the first and the last member with each word before a number, in their order. */
  endsBefore(number: number): Member<string>[] {
    const ends: Member<string>[] = [];
    for (const members of this.#standing.values()) {
      const count = countBefore(members, number);
      if (count > 0) ends.push(members[0] as Member<string>);
      if (count > 1) ends.push(members[count - 1] as Member<string>);
    }
    return ends.sort(byNumber);
  }

  /** Returns the nearest member before a number that keeps a request from holding. */
  obstacleBefore(number: number, mode: LockMode): Member<string> | undefined {
    return obstacleOf(this.endsBefore(number), mode);
  }

  #withWord(word: string): Member<string>[] {
    const members = this.#standing.get(word) ?? [];
    this.#standing.set(word, members);
    return members;
  }
}

function countBefore(members: readonly Member<string>[], number: number): number {
  return countWhile(members, (member) => member.number < number);
}

function byNumber(a: Member<string>, b: Member<string>): number {
  return a.number - b.number;
}
