import type { Scenario } from "./scenario.ts";
import { brokerDown, cluster, controllers, secure } from "./scenarios/cluster.ts";
import { configs, quotas, users } from "./scenarios/configs.ts";
import { groupResets, groups } from "./scenarios/groups.ts";
import { consoleConsumer, consoleProducer } from "./scenarios/records.ts";
import { initContainer, topicErrors, topics } from "./scenarios/topics.ts";

/** The one scenario that `npm run test:full` runs. */
export const quickScenario = initContainer;

/** To add a scenario, list it here and run `npm run task compat:scripts -- --scenario NAME`. */
export const scenarios: readonly Scenario[] = [
  initContainer,
  topics,
  topicErrors,
  consoleProducer,
  consoleConsumer,
  groups,
  groupResets,
  configs,
  quotas,
  users,
  cluster,
  controllers,
  brokerDown,
  secure,
];
