/** A pool of child processes. Each gets its next order as soon as it is done. */
import { fork, type Serializable } from 'node:child_process';

export interface Service<Order, Outcome> {
  /** The number of processes. */
  readonly jobs: number;
  /** Returns the next order, or undefined if none is left. */
  readonly take: () => Order | undefined;
  readonly onOutcome: (outcome: Outcome) => void;
}

/**
 * Runs all orders. Rejects if a process dies.
 * @param program the child, which answers each order with any number of outcomes and then `'done'`.
 */
export async function serveChildren<Order extends Serializable, Outcome>(program: string, service: Service<Order, Outcome>): Promise<void> {
  await Promise.all(Array.from({ length: service.jobs }, () => serveChild(program, service)));
}

function serveChild<Order extends Serializable, Outcome>(program: string, { take, onOutcome }: Service<Order, Outcome>): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = fork(program, { execArgv: ['--enable-source-maps'] });
    const give = (): void => {
      const order = take();
      if (order === undefined) child.disconnect();
      else child.send(order);
    };
    child.on('message', (message: Outcome | 'done') => {
      if (message === 'done') give();
      else onOutcome(message as Outcome);
    });
    child.on('error', reject);
    child.on('exit', (code) => (code === 0 ? resolve() : reject(new Error(`a worker process exited with status ${code}`))));
    give();
  });
}
