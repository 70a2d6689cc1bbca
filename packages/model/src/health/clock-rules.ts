import type { BrokerReport, WrongClock } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import { listed, nodes, sampleOf } from "./wording.ts";

/** Names the nodes whose wall clocks disagree with those of the others. */
export function checkClocks(reports: readonly BrokerReport[]): Finding[] {
  const clocks = reports.flatMap(({ wrongClocks = [] }) => wrongClocks);
  // A report that names the wrong clock takes precedence over one that only shows a disagreement.
  const measured = clocks.filter(({ errorMs }) => errorMs !== null);
  const byNode = new Map(
    (measured.length > 0 ? measured : clocks).map((each) => [each.nodeId, each]),
  );
  const nodeIds = [...byNode.keys()].sort((a, b) => a - b);
  return finding("clocks-wrong", sampleOf(nodeIds), {
    message:
      measured.length > 0
        ? listed(sampleOf([...byNode.values()].map(describeError)))
        : `The clocks of ${nodes("node", nodeIds)} disagree, and none has a majority.`,
    advice:
      `Check the time synchronization on ${nodes("node", nodeIds)}. A broker deletes nothing ` +
      "by age while its clock disagrees with the others, so disks may fill up.",
  });
}

function describeError({ nodeId, errorMs }: WrongClock): string {
  const seconds = Math.round((errorMs ?? 0) / 1000);
  const direction = seconds > 0 ? "ahead" : "behind";
  return `the clock of node ${nodeId} is ${Math.abs(seconds)} s ${direction}`;
}
