/** The child process of run.ts. It explores one scope, possibly of a mutant, and reports back. */
import { type Exploration, explore } from '../../../packages/testkit/src/self-test/model/explore.ts';
import type { ModelOutcome, ModelReport, ModelTask } from './run.ts';

const send = (report: ModelReport): void => void process.send?.(report);

process.once('message', (task: ModelTask) => {
  const startedAt = performance.now();
  const exploration: Exploration = explore({ ...task, onProgress: (progress) => send({ type: 'progress', progress }) });
  const outcome: ModelOutcome = {
    ...exploration,
    happened: [...exploration.happened],
    seconds: (performance.now() - startedAt) / 1000,
    rssBytes: process.resourceUsage().maxRSS * 1024,
  };
  process.send?.({ type: 'outcome', outcome } satisfies ModelReport, () => process.disconnect?.());
});
