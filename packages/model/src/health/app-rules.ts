import { quoted } from "@sordini/base";
import { stoppedAppAdvice } from "../streams-status.ts";
import type { AppFacts, FeatureFacts } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import type { SkippedHealthChecks } from "./types.ts";
import { listed, sampleAbout } from "./wording.ts";

/** Says so if the facts cover fewer Streams apps than the cluster has. */
export function skippedApps({ apps = [], appCount = 0 }: FeatureFacts): SkippedHealthChecks[] {
  if (apps.length >= appCount) return [];
  const cause = "You may not describe the others, or their brokers did not respond in time.";
  const reason = `${apps.length} of ${appCount} Streams apps were checked. ${cause}`;
  return [{ checks: ["apps"], reason }];
}

/** Finds the Streams apps that have crashed or are blocked, or whose results lack records. */
export function checkApps({ apps = [] }: FeatureFacts): Finding[] {
  const sample = (matches: (app: AppFacts) => boolean) =>
    sampleAbout(
      "app",
      apps.filter(matches).map(({ app }) => ({ name: app, text: quoted(app) })),
    );
  const crashed = sample(({ hasCrashed }) => hasCrashed);
  const dropping = sample(({ hasDropped }) => hasDropped);
  const failing = sample(({ hasFailed, hasCrashed }) => hasFailed && !hasCrashed);
  const skipping = sample(({ hasDiverted }) => hasDiverted);
  const blocked = sampleAbout(
    "app",
    apps.flatMap(({ app, blockedBy }) =>
      blockedBy.map((other) => ({
        name: other,
        text: `${quoted(app)} waits for ${quoted(other)}`,
      })),
    ),
  );
  return [
    ...finding("apps-crashed", crashed, {
      message: `Streams apps have crashed, and no instance is running: ${listed(crashed)}`,
      advice:
        "Read the last error with `sordini streams describe`, and start the app. To stop an app " +
        "without this finding, call `app.close()`.",
    }),
    ...finding("apps-blocked", blocked, {
      message: `Streams apps hold back results until a stopped app runs: ${listed(blocked)}`,
      advice: stoppedAppAdvice,
    }),
    ...finding("apps-dropping-records", dropping, {
      message: `Streams apps have recently dropped late records: ${listed(dropping)}`,
      advice:
        "Find the operator with `sordini streams describe`. Raise its `graceMs`, or handle such " +
        "records with a `late` topic. Without one, `<app>-streams-late` keeps them for 30 days.",
    }),
    ...finding("apps-failing", failing, {
      message: `Instances of Streams apps have recently stopped with an error: ${listed(failing)}`,
      advice: "Read the last error with `sordini streams describe`.",
    }),
    ...finding("apps-skipping-records", skipping, {
      message: `Streams apps have new dead letters or late records: ${listed(skipping)}`,
      advice:
        "The results lack these records. `sordini streams describe` names their topics, " +
        "and the count `skippedInReplay` has those that a replay has left out.",
    }),
  ];
}
