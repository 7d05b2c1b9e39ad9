/** The probes for the servers of a connector, and for the further members that they name. */
import type { Blueprint } from '@quorate/client/internal';
import { membersOf } from '@quorate/protocol/internal';
import type { Probes } from './probe.js';
import { SessionProbe } from './session-probe.js';

/** The number of servers that are asked. */
const PROBES_MAX = 32;

export class SessionProbes implements Probes {
  readonly #blueprint: () => Blueprint;
  /** The probes by their index in the connector. */
  readonly #probes = new Map<number, SessionProbe>();

  constructor(blueprint: () => Blueprint) {
    this.#blueprint = blueprint;
  }

  get sessions(): string[] {
    return [...this.#probes.values()].flatMap(({ session }) => session.id ?? []);
  }

  all(): SessionProbe[] {
    const { connector } = this.#blueprint();
    const sids = new Map<number, number | undefined>();
    for (let index = 0; index < connector.servers; index++) sids.set(index, undefined);
    const serving = [...this.#probes].filter(([, { config }]) => config !== undefined);
    for (const [index] of serving.length > 0 ? serving : this.#probes) sids.set(index, undefined);
    const config = serving[0]?.[1].config;
    for (const sid of config === undefined ? [] : membersOf(config)) {
      const index = config && connector.indexOfMember?.(sid, config);
      // The connect string may name a member in other words than the configuration does.
      if (index !== undefined && !serving.some(([other, probe]) => other !== index && probe.sid === sid)) sids.set(index, sid);
    }
    for (const [index, probe] of this.#probes) {
      if (sids.has(index)) continue;
      this.#probes.delete(index);
      void probe.session.close();
    }
    return [...sids].slice(0, PROBES_MAX).map(([index, sid]) => {
      const probe = this.#probes.get(index) ?? new SessionProbe(this.#blueprint, index);
      this.#probes.set(index, probe);
      probe.sid ??= sid;
      return probe;
    });
  }

  async close(): Promise<void> {
    await Promise.all([...this.#probes.values()].map(({ session }) => session.close()));
  }
}
