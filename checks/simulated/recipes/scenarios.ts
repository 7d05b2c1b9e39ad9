/** All scenarios: those of the recipes, and those of programs that are built on recipes. */
import { type InterruptOptions, recipeScenarios, type Scenario } from '@quorate/testkit';
import { partitionsScenario } from '../coordinator-faults/partitions-scenario.ts';
import { serviceScenario } from '../coordinator-faults/service-scenario.ts';
import { messagingScenario, smallMessagingScenario } from './messaging/messaging-scenario.ts';

export const allScenarios: readonly Scenario[] = [...recipeScenarios, messagingScenario, serviceScenario, partitionsScenario];

/**
 * Returns what to run for a scenario when its requests are interrupted. Messaging sends ten times
 * as many requests as a recipe, and each costs a run. So fewer processes take part, and each
 * request is interrupted in only one way.
 */
export function interruptedOf(scenario: Scenario): { readonly scenario: Scenario } & Pick<InterruptOptions, 'oneWayEach'> {
  return scenario === messagingScenario ? { scenario: smallMessagingScenario, oneWayEach: true } : { scenario };
}
