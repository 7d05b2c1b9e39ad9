/** A process with a replica of the bank. */
import type { Machine } from '@quorate/machine';
import { serve } from '../../harness/remote.ts';
import { type BankState, booksOf, firstBank, secondBank, type Transfer } from './bank.ts';
import { type Opened, PLACES, type Seat } from './places.ts';

type Commands = typeof firstBank.commands;

/** The ballast of each transfer in a log in znodes, so that snapshots are written often. */
const MEMO = ' '.repeat(8_000);

let opened: Opened<BankState, Commands>;

const functions = {
  async open(seat: Seat, version: number) {
    opened = await PLACES[seat.place]((version === 1 ? firstBank : secondBank) as Machine<BankState, Commands>, seat);
  },
  ready: () => opened.replica.ready({ timeoutMs: 120_000 }),
  leads: () => opened.leads(),
  version: () => opened.replica.status.version,
  replace: (sid: number) => opened.replace(sid),
  close: () => opened.close(),
  snapshots: () => opened.snapshots?.(),
  transfer: (transfer: Transfer, id: string | undefined) =>
    opened.replica.submit('transfer', opened.snapshots ? { ...transfer, memo: MEMO } : transfer, { id }),
  countOf: (key: number) => opened.replica.read((state) => state.applied.get(key)),
  books: () => opened.replica.read(booksOf),
};

export type Teller = typeof functions;

serve(functions);
