import { ownSide, type Row } from "../../measuring/row.ts";
import { bullmqVersion } from "../queues/bullmq.ts";
import { ScenarioRun } from "./run.ts";
import { type Scenario, scenarios } from "./scenarios.ts";
import { type SystemName, systems } from "./systems.ts";
import { type Outcome, verdictOf } from "./verdict.ts";

/** Each row plays one everyday scenario on three Sordini brokers and on BullMQ at the same time. */
export const scenarioRows: readonly Row[] = scenarios.map((scenario) => ({
  name: `bullmq-${scenario.name}`,
  title: scenario.title,
  groups: ["bullmq"],
  needs: ["redis"],
  peers: { BullMQ: bullmqVersion },
  metrics: {
    starts: { unit: "starts", better: "lower" },
    dead: { unit: "dead jobs", better: "lower" },
    succeeded: { unit: "successful jobs", better: "higher" },
    isWorse: { label: "worse than BullMQ", unit: "", better: "lower", limit: 0 },
  },
  seconds: () => 60,
  async measure() {
    const [ours, theirs] = await Promise.all([play(scenario, "sordini"), play(scenario, "bullmq")]);
    const isWorse = Number(verdictOf({ ours, theirs, ideal: scenario.ideal }) === "WORSE");
    return { [ownSide]: [{ ...ours, isWorse }], BullMQ: [{ ...theirs }] };
  },
}));

async function play(scenario: Scenario, system: SystemName): Promise<Outcome> {
  await using servers = await systems[system].start();
  await using run = new ScenarioRun(system, servers);
  await scenario.play(run);
  return await run.finish();
}
