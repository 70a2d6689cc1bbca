import type { JobState } from "@sordini/client";
import { Unknown } from "../../components/index.ts";
import { hrefWith } from "../../routing/location.ts";
import { formatCompact, formatNumber } from "../../text/format.ts";
import type { JobAction } from "./job-dialog.tsx";

interface StateView {
  readonly label: string;
  readonly detail: string;
  /** Says what makes a job appear in this state. */
  readonly empty: string;
  readonly actions: readonly JobAction[];
}

export const jobStates: Readonly<Record<JobState, StateView>> = {
  ready: {
    label: "Ready",
    detail: "Waiting for a worker",
    empty: "A job waits here until a worker has a free slot.",
    actions: ["remove"],
  },
  active: {
    label: "Active",
    detail: "Held by a worker",
    empty: "A job appears here while a worker runs it.",
    actions: [],
  },
  retrying: {
    label: "Retrying",
    detail: "In their backoff",
    empty: "A job that has failed or was postponed waits here for its next attempt.",
    actions: ["promote", "remove"],
  },
  scheduled: {
    label: "Scheduled",
    detail: "Delayed or repeating",
    empty: "A job with a delay or a cron expression waits here until it is due.",
    actions: ["promote", "remove"],
  },
  dead: {
    label: "Dead",
    detail: "Failed for good",
    empty: "A job appears here after its last attempt, if the queue has a dead-letter topic.",
    actions: ["retry", "remove"],
  },
};

export const stateNames = Object.keys(jobStates) as JobState[];

/** The number of jobs in each state, as links that select the state. */
export function StateTabs(props: {
  counts: Readonly<Record<JobState, number | null>>;
  current: JobState;
}) {
  return (
    <nav class="stats queues-states" aria-label="States of jobs">
      {stateNames.map((state) => {
        const count = props.counts[state];
        return (
          <a
            key={state}
            class={state === "dead" && count ? "stat tone-danger" : "stat"}
            href={hrefWith({ state, cursor: null, job: null })}
            aria-current={state === props.current ? "page" : undefined}
          >
            <span class="muted small">{jobStates[state].label}</span>
            <span class="stat-value" title={formatNumber(count)}>
              {count === null ? (
                <Unknown />
              ) : (
                (count < 100_000 ? formatNumber : formatCompact)(count)
              )}
            </span>
            <span class="muted small">{jobStates[state].detail}</span>
          </a>
        );
      })}
    </nav>
  );
}
