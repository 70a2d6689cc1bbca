import type { LeaderTerm } from "../leader-watch.ts";
import { element, tooltip } from "./svg.ts";
import type { TimeAxis } from "./time-axis.ts";

const rowHeight = 18;
const bandHeight = 12;

export interface Leaders {
  readonly partitions: ReadonlyMap<number, readonly LeaderTerm[]>;
  readonly controllers: readonly LeaderTerm[];
  readonly endMs: number;
}

/** Draws one row per partition and one for the controller, coloured by the leader's node. */
export function leaderChart(axis: TimeAxis, { partitions, controllers, endMs }: Leaders): string {
  const rows = [
    { name: "controller", terms: controllers },
    ...[...partitions]
      .toSorted(([a], [b]) => a - b)
      .map(([partition, terms]) => ({ name: `partition ${partition}`, terms })),
  ];
  const content = rows.map(({ name, terms }, index) => {
    const y = index * rowHeight + (rowHeight - bandHeight) / 2;
    const bands = terms.map((term, nth) => {
      const toMs = terms[nth + 1]?.fromMs ?? endMs;
      const { nodeId, epoch, fromMs } = term;
      const subject = nodeId === null ? "no leader" : `node ${nodeId}`;
      const className = nodeId === null ? "leaderless" : `node-${nodeId}`;
      const at = { y, height: bandHeight, ...axis.span({ fromMs, toMs }) };
      return element(
        "rect",
        { class: className, ...at },
        tooltip(`${name}: ${subject}, epoch ${epoch}`),
      );
    });
    return axis.name(name, y + bandHeight - 2) + bands.join("");
  });
  return axis.chart("Leaders", rows.length * rowHeight, content.join(""));
}
