import type { Scenario } from '../../scenario/scenario.js';
import { ackQueueScenario } from './ack-queue-scenario.js';
import { barrierScenario } from './barrier-scenario.js';
import { configScenario } from './config-scenario.js';
import { counterScenario } from './counter-scenario.js';
import { decisionScenarios } from './decision-scenarios.js';
import { discoveryScenario } from './discovery-scenario.js';
import { doubleBarrierScenario } from './double-barrier-scenario.js';
import { electionScenarios } from './election-scenarios.js';
import { groupScenario } from './group-scenario.js';
import { lockScenarios } from './lock-scenarios.js';
import { partitionListsScenario } from './partition-lists-scenario.js';
import { partitionerScenario } from './partitioner-scenario.js';
import { persistentNodeScenario } from './persistent-node-scenario.js';
import { queueScenario } from './queue-scenario.js';

/** The scenarios of all recipes, one or more for each. */
export const recipeScenarios: readonly Scenario[] = [
  ...lockScenarios,
  ...electionScenarios,
  persistentNodeScenario,
  ...decisionScenarios,
  groupScenario,
  discoveryScenario,
  partitionerScenario,
  partitionListsScenario,
  barrierScenario,
  doubleBarrierScenario,
  counterScenario,
  queueScenario,
  ackQueueScenario,
  configScenario,
];
