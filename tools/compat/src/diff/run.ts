import { apis } from "@sordini/wire";
import { awaitCoordinator } from "./fixtures.ts";
import type { RunningNode, Target, TargetOptions } from "./nodes.ts";
import { type Observation, type Scenario, Session } from "./session.ts";
import { awaitTransactionCoordinator } from "./transaction-fixtures.ts";

/**
 * Runs the scenarios, and yields what each has observed. The scenarios that require the same kind
 * of target share one.
 */
export async function* runScenarios(
  scenarios: readonly Scenario[],
  start: (options: TargetOptions) => Promise<RunningNode>,
): AsyncGenerator<{ readonly name: string; readonly observations: Observation[] }> {
  const groups = Map.groupBy(scenarios, ({ isSecure = false, isReplicated = false }) => {
    return `${isSecure} ${isReplicated}`;
  });
  for (const group of groups.values()) {
    await using node = await start(group[0] as Scenario);
    for (const scenario of group) {
      yield { name: scenario.name, observations: await runScenario(scenario, node) };
    }
  }
}

/** Runs a scenario against a node, and returns what it observed. */
export async function runScenario(scenario: Scenario, node: Target): Promise<Observation[]> {
  using session = new Session(node);
  if (!scenario.isReplicated) {
    await awaitCoordinator(session);
    await awaitTransactionCoordinator(session);
  }
  try {
    await scenario.run(session);
  } catch (cause) {
    const last = session.observations.at(-1)?.label ?? "its start";
    throw new Error(`Scenario ${scenario.name} failed after ${last}`, { cause });
  }
  await deleteTopics(session);
  return session.observations;
}

/**
 * Deletes the scenario's topics, which would otherwise slow down scenarios that list all topics.
 */
async function deleteTopics(session: Session): Promise<void> {
  const all = await session.send(apis.metadata, { topics: null });
  const topics = all.topics
    .filter(({ name }) => name !== null && session.names.owns(name))
    .map(({ topicId }) => ({ topicId }));
  if (topics.length > 0) await session.send(apis.deleteTopics, { topics, timeoutMs: 30_000 });
}
