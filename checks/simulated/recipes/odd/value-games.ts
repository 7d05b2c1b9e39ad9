/**
 * Odd uses of recipes that store something or pass it on. Nothing is lost, nothing comes twice, and
 * nothing is changed on its way.
 */
import {
  AckQueue,
  Barrier,
  Counter,
  DelayQueue,
  Discovery,
  DoubleBarrier,
  Membership,
  PersistentNode,
  PriorityQueue,
  Queue,
  SharedValue,
  TwoPhaseCommit,
  VersionedConfig,
  Voting,
} from 'quorate';
import type { Bounds, Game, World } from './world.ts';

const PARTICIPANTS_MAX = 30;
const BYTES_MAX = 1_048_000;

/** The items that were put and not yet taken, by their unique prefix. */
class Items {
  readonly #world: World;
  readonly #lengths = new Map<string, number>();
  #count = 0;

  constructor(world: World) {
    this.#world = world;
  }

  get left(): number {
    return this.#lengths.size;
  }

  /** Puts an item of any length. Its buffer is overwritten at once. */
  async put(put: (data: Uint8Array, bounds: Bounds) => Promise<void>, mark = ''): Promise<void> {
    const text = `${mark}:${++this.#count}:`;
    const data = new Uint8Array(text.length + (this.#world.oneIn(20) ? this.#world.upTo(BYTES_MAX) : this.#world.upTo(1_000)));
    for (let index = 0; index < text.length; index++) data[index] = text.charCodeAt(index);
    const { length } = data;
    this.#lengths.set(text, length);
    const bounds = { signal: this.#world.bounds().signal };
    const putting = this.#world.given(put(data, bounds), bounds);
    data.fill(0);
    if ((await putting) === undefined) this.#lengths.delete(text);
  }

  /** Records that an item was taken. Returns its mark. */
  took(data: Uint8Array): string {
    const [mark = '', number = ''] = String.fromCharCode(...data.subarray(0, 40)).split(':');
    const text = `${mark}:${number}:`;
    if (this.#lengths.get(text) !== data.length)
      throw new Error(`"${text}" arrived twice, or with the wrong length of ${data.length} bytes`);
    this.#lengths.delete(text);
    return mark;
  }
}

type Taken = Uint8Array | undefined;

/** Lets many participants put and take items. Then one participant takes the rest. */
async function pass(
  world: World,
  queue: () => { put(data: Uint8Array, bounds: Bounds): Promise<void>; take(bounds: Bounds): Promise<Taken>; tryTake(): Promise<Taken> },
  order: (marks: readonly string[]) => void = () => {},
): Promise<void> {
  const items = new Items(world);
  await world.together(PARTICIPANTS_MAX, async (index) => {
    const own = queue();
    for (let round = world.upTo(8); round > 0; round--) {
      if (world.oneIn(3)) {
        const bounds = { timeoutMs: world.upTo(500) };
        const taken = await world.given(own.take(bounds), bounds);
        if (taken?.result !== undefined) items.took(taken.result);
      } else {
        await items.put((data, bounds) => own.put(data, bounds), String(index));
      }
    }
  });
  const last = queue();
  const marks: string[] = [];
  for (let data = await last.tryTake(); data !== undefined; data = await last.tryTake()) marks.push(items.took(data));
  if (items.left > 0) throw new Error(`${items.left} items were put, and nobody gets them`);
  order(marks);
}

function check(isSo: boolean, what: string): void {
  if (!isSo) throw new Error(what);
}

export const valueGames: readonly Game[] = [
  { name: 'queue', play: (world) => pass(world, () => new Queue(world.client, world.path, { sharesItems: world.oneIn(2) })) },
  {
    name: 'priority queue',
    play: (world) =>
      pass(world, () => {
        const queue = new PriorityQueue(world.client, world.path);
        return {
          put: (data, bounds) => queue.put(data, { priority: world.upTo(999_999_999), ...bounds }),
          take: (bounds) => queue.take(bounds),
          tryTake: () => queue.tryTake(),
        };
      }),
  },
  {
    name: 'delay queue',
    play: (world) =>
      pass(world, () => {
        const queue = new DelayQueue(world.client, world.path);
        return {
          put: (data, bounds) => queue.put(data, { delayMs: world.upTo(3_000), ...bounds }),
          take: (bounds) => queue.take(bounds),
          tryTake: async () => ((await queue.size()) === 0 ? undefined : queue.take()),
        };
      }),
  },
  {
    name: 'queue with acknowledgement',
    play: (world) =>
      pass(world, () => {
        const queue = new AckQueue(world.client, world.path);
        // Some participants release the item first.
        const take = async (bounds: Bounds): Promise<Taken> => {
          for (;;) {
            const delivery = await queue.take(bounds);
            if (!world.oneIn(4)) return delivery.ack().then(() => delivery.data);
            await delivery.release();
          }
        };
        return {
          put: (data, bounds) => queue.put(data, bounds),
          take,
          tryTake: async () => ((await queue.size()) === 0 ? undefined : take({})),
        };
      }),
  },
  {
    name: 'counter',
    async play(world) {
      let sum = 0;
      await world.together(PARTICIPANTS_MAX, async () => {
        const counter = new Counter(world.client, world.path);
        for (let round = world.upTo(8); round > 0; round--) {
          const amount = (world.upTo(2 ** 30) - world.upTo(2 ** 30)) * 1_024;
          const bounds = { signal: world.bounds(200).signal };
          if ((await world.given(counter.add(amount, bounds), bounds)) !== undefined) sum += amount;
        }
      });
      const value = await new Counter(world.client, world.path).get();
      check(value === sum, `the counter is ${value}, and the amounts that were added are ${sum}`);
    },
  },
  {
    name: 'shared value',
    async play(world) {
      const added: string[] = [];
      await world.together(PARTICIPANTS_MAX, async (index) => {
        const value = new SharedValue<string[]>(world.client, world.path);
        for (let round = world.upTo(5); round > 0; round--) {
          const text = `${index} ${round} ${world.pick(world.names(19))}`;
          const bounds = { signal: world.bounds(200).signal };
          const mine: unknown = { reason: world.thrown() };
          const fails = world.oneIn(4);
          const change = async (list: string[] | undefined): Promise<string[]> => {
            if (world.oneIn(4)) await world.pause(world.upTo(50));
            if (fails) throw mine;
            return [...(list ?? []), text];
          };
          const updating = value.update(change, bounds).then(
            () => true,
            (error: unknown) => {
              if (error === mine) return false;
              throw error;
            },
          );
          if ((await world.given(updating, bounds))?.result === true) added.push(text);
        }
      });
      const now = (await new SharedValue<string[]>(world.client, world.path).get())?.value ?? [];
      check([...now].sort().join('\n') === added.sort().join('\n'), `${added.length} changes were made, and ${now.length} are there`);
    },
  },
  {
    name: 'configuration',
    async play(world) {
      const published = new Map<number, string>();
      const make = (): VersionedConfig<string> => new VersionedConfig(world.client, world.path, { versionsKept: 1 + world.upTo(20) });
      await world.together(10, async (index) => {
        const config = make();
        for (let round = world.upTo(8); round > 0; round--) {
          const value = `${index} ${round} ${'x'.repeat(world.upTo(10_000))}`;
          const version = await config.publish(value);
          check(!published.has(version), `version ${version} was published twice`);
          published.set(version, value);
        }
      });
      const config = make();
      for (const { version } of await config.history())
        check((await config.read(version)).value === published.get(version), `version ${version} differs from what was published`);
      check(((await config.get())?.version ?? 0) === published.size, 'the newest version is not the last one');
    },
  },
  {
    name: 'two-phase commit',
    async play(world) {
      const participants = ['', '😀', ...world.names(world.upTo(60))];
      const proposal = new Uint8Array(world.upTo(10_000)).map(() => world.upTo(255));
      const all = participants.map(() => (world.oneIn(100) ? 'ABORT' : 'COMMIT'));
      const isWrong = world.oneIn(3);
      const outcomes = await Promise.all(
        participants.map(async (participant, index) => {
          const transfer = new TwoPhaseCommit(world.client, world.path);
          await transfer.propose(participants, proposal);
          check((await transfer.proposal()).join() === proposal.join(), 'the proposal has changed');
          const vote = isWrong && index === 0 ? world.thrown() : all[index];
          await transfer.vote(participant, vote as 'COMMIT').catch((error: { code?: string }) => {
            // A vote after the decision is a CONFLICT, and a vote with a wrong value a TypeError.
            if (error.code !== 'CONFLICT' && !(error instanceof TypeError && isWrong)) throw error;
          });
          return transfer.outcome({ closeAfterMs: 60_000 });
        }),
      );
      const right = isWrong || all.includes('ABORT') ? 'ABORT' : 'COMMIT';
      check(
        outcomes.every((outcome) => outcome === right),
        `expected ${right}, but the participants got ${[...new Set(outcomes)].join()}`,
      );
    },
  },
  {
    name: 'voting',
    async play(world) {
      const voters = ['', '😀', ...world.names(world.upTo(60))];
      const choices = ['', 'yes', '\ud83d\ude00', 'x'.repeat(world.upTo(5_000))];
      const counted = new Map<string, string>();
      await new Voting(world.client, world.path).open(voters);
      await Promise.all(
        voters.map(async (voter) => {
          const choice = world.oneIn(3) ? world.pick(choices) : 'yes';
          const voting = new Voting(world.client, world.path).vote(voter, choice);
          await voting.then(
            () => counted.set(voter, choice),
            (error: { code?: string }) => check(error.code === 'CONFLICT', String(error)),
          );
        }),
      );
      const { choice, votes } = await new Voting(world.client, world.path).outcome({ closeAfterMs: 100 });
      check(
        votes.size === counted.size && [...votes].every(([voter, said]) => counted.get(voter) === said),
        'the counted votes differ from the accepted votes',
      );
      const most = [...votes.values()].filter((said) => said === choice).length;
      check(choice === undefined || most * 2 > votes.size, `${choice} has won with ${most} of ${votes.size}`);
    },
  },
  {
    name: 'group and service',
    async play(world) {
      const ids = world.names(1 + world.upTo(60));
      const group = new Membership(world.client, `${world.path}/group`);
      const discovery = new Discovery(world.client, `${world.path}/services`);
      await using view = await group.view();
      view.onChange(() => {});
      const stay = new Set<string>();
      await Promise.all(
        ids.map(async (id) => {
          const joined = [
            await new Membership(world.client, group.path).join(id, { data: id }),
            await discovery.register(' s', { id, data: { id } }),
          ];
          await world.pause(world.upTo(500));
          if (world.oneIn(2)) stay.add(id);
          else for (const one of joined) await one.release();
        }),
      );
      await using last = await new Membership(world.client, group.path).view();
      await using service = await discovery.view<{ id: string }>(' s');
      const right = [...stay].sort().join();
      check(
        last.members
          .map(({ id }) => id)
          .sort()
          .join() === right,
        'a view differs from the remaining members',
      );
      check(
        service.instances
          .map(({ data }) => data.id)
          .sort()
          .join() === right,
        'a service differs from the remaining instances',
      );
      for (
        let waited = 0;
        view.members
          .map(({ id }) => id)
          .sort()
          .join() !== right;
        waited += 100
      ) {
        check(waited < 60_000, 'a view does not catch up');
        await world.pause(100);
      }
    },
  },
  {
    name: 'barriers',
    async play(world) {
      const members = 1 + world.upTo(40);
      let inside = 0;
      const path = `${world.path}/double`;
      const barrier = new Barrier(world.client, `${world.path}/single`);
      await barrier.set();
      let isSet = true;
      await Promise.all([
        world.pause(world.upTo(500)).then(() => {
          isSet = false;
          return barrier.remove();
        }),
        ...Array.from({ length: members }, async () => {
          await new Barrier(world.client, barrier.path).wait();
          check(!isSet, 'somebody has passed a barrier that is set');
          const member = new DoubleBarrier(world.client, path, { members });
          for (;;) {
            const bounds = world.bounds(3_000);
            if ((await world.given(member.enter(bounds), bounds)) !== undefined) break;
          }
          inside++;
          await member.leave();
          check(inside === members, `a member left when only ${inside} of ${members} had entered`);
        }),
      ]);
    },
  },
  {
    name: 'kept znode',
    async play(world) {
      const { client } = world;
      await using node = new PersistentNode(client, `${world.path}/node`).start();
      let last = '';
      for (let round = world.upTo(10); round >= 0; round--) {
        if (world.oneIn(3)) await client.delete(node.path).catch(() => {});
        last = `${round} ${world.pick(world.names(19))}`;
        await node.setData(last);
        await world.pause(world.upTo(300));
      }
      await world.pause(5_000);
      await node.created();
      check(new TextDecoder().decode((await client.getData(node.path)).data) === last, 'the znode does not have the latest data');
    },
  },
];
