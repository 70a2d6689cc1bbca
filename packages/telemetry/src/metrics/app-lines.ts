import type { InspectedApp } from "@sordini/broker/apps";
import { family, labelsOf, type Lines, withLabels } from "./text.ts";

/** Writes the metrics of Streams apps. The label `app` is often taken on Kubernetes. */
export function* appLines(apps: readonly InspectedApp[]): Lines {
  const rows = apps.map((each) => ({ ...each, labels: labelsOf({ streams_app: each.facts.app }) }));
  yield* family("sordini_streams_app_crashed", rows, ({ facts }) => Number(facts.hasCrashed));
  yield* family("sordini_streams_app_recent_error", rows, ({ facts }) => Number(facts.hasFailed));
  yield* family("sordini_streams_app_dropping", rows, ({ facts }) => Number(facts.hasDropped));
  const totals = rows.flatMap(({ counts, labels }) =>
    Object.entries(counts).map(([kind, count]) => ({
      count,
      labels: withLabels(labels, { kind }),
    })),
  );
  yield* family("sordini_streams_app_records", totals, ({ count }) => count);
}
