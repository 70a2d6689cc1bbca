import type { Output } from "../../client/calls.ts";
import { Badge, type Column, numberColumn } from "../../components/index.ts";
import { formatDateTime } from "../../text/format.ts";
import { ProblemBadge } from "../groups/problems.tsx";

export type App = Output<"apps.describe">;

const states = {
  running: { tone: "success", label: "Running" },
  rebalancing: { tone: "info", label: "Rebalancing" },
  stopped: { tone: "neutral", label: "Stopped" },
  crashed: { tone: "danger", label: "Crashed" },
  unknown: { tone: "neutral", label: "Unknown" },
} as const;

export function AppStateBadge({
  app: { state, problems },
}: {
  app: Pick<App, "state" | "problems">;
}) {
  // An app that runs without making progress must not look healthy.
  if (state === "running" && problems[0]) return <ProblemBadge problem={problems[0]} />;
  return <Badge tone={states[state].tone}>{states[state].label}</Badge>;
}

/** The columns that apps and tasks share. */
export const progressColumns: readonly Column<Pick<App, "lag" | "counts" | "watermarkMs">>[] = [
  numberColumn("Lag", (row) => row.lag, { width: 84 }),
  numberColumn("Late", (row) => row.counts?.late, { width: 72, optional: true }),
  numberColumn("Dead letters", (row) => row.counts?.deadLettered, { width: 108, wideOnly: true }),
  numberColumn("Watermark", (row) => row.watermarkMs, {
    format: formatDateTime,
    width: 176,
    optional: true,
  }),
];
