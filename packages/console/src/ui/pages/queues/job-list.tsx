import type { JobState, QueueName, QueueWorker } from "@sordini/client";
import { ChevronLeft, ChevronRight } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import { isLive } from "../../client/liveness.ts";
import { Badge, Button, Card, EmptyState, QueryView } from "../../components/index.ts";
import { setUrlParameters, urlParameter } from "../../routing/location.ts";
import { type JobAction, JobDialog } from "./job-dialog.tsx";
import { type Job, JobPreview, JobRow } from "./job-row.tsx";
import { jobStates } from "./job-states.tsx";

interface JobListProps {
  readonly queue: QueueName;
  readonly state: JobState;
  readonly workers: readonly QueueWorker[];
  /** Buttons that retry all jobs in this state. They need the permissions of a single retry. */
  readonly actions: ComponentChildren;
}

/** One page of the jobs in one state. It refreshes itself, except while the user is reading it. */
export function JobList({ queue, state, workers, actions }: JobListProps) {
  const cursor = urlParameter("cursor");
  const query = useQuery("jobs.list", { queue, state, cursor }, { refreshMs: 3000 });
  const { allowed, isReadOnly } = useActions(queue, state);
  const openHandle = urlParameter("job");
  const [change, setChange] = useState<{ job: Job; action: JobAction } | null>(null);
  const { page, list, isPaused, onChanged } = useSteadyPage(
    query.data,
    openHandle,
    change !== null,
  );
  const { label, empty } = jobStates[state];
  const status = (
    <>
      {page && isReadOnly && <Badge>Read-only</Badge>}
      {page && isLive.value && (
        <span class="muted small">{isPaused ? "Paused while you read" : "Live"}</span>
      )}
      {allowed.includes("retry") && actions}
    </>
  );
  return (
    <Card title={`${label} jobs`} actions={status} flush>
      <QueryView query={{ ...query, data: page }}>
        {({ jobs, nowMs, cursor: next }) => (
          <>
            <ul class="queues-jobs" aria-label={`${label} jobs`} tabIndex={-1} {...list}>
              {jobs.map((job) => (
                <JobRow
                  key={job.handle}
                  job={job}
                  topic={queue.topic}
                  nowMs={query.data?.nowMs ?? nowMs}
                  worker={workers.find(({ memberId }) => memberId === job.worker)}
                  actions={allowed}
                  isOpen={job.handle === openHandle}
                  onToggle={() =>
                    setUrlParameters({ state, job: job.handle === openHandle ? null : job.handle })
                  }
                  onAction={(action) => setChange({ job, action })}
                />
              ))}
            </ul>
            {jobs.length === 0 && (
              <EmptyState title={`No ${state} jobs${cursor || next ? " on this page" : ""}`}>
                {empty}
              </EmptyState>
            )}
          </>
        )}
      </QueryView>
      <Pager state={state} next={page?.cursor} />
      {change && (
        <JobDialog
          action={change.action}
          queue={queue}
          target={{ data: page?.target, error: query.error }}
          id={change.job.id}
          handle={change.job.handle}
          isRepeating={change.job.cron !== null}
          onDone={() => onChanged(change.job)}
          onClose={() => setChange(null)}
        >
          <JobPreview job={change.job} />
        </JobDialog>
      )}
    </Card>
  );
}

function useActions(queue: QueueName, state: JobState) {
  const access = useQuery("jobs.access", queue, { refreshMs: null });
  // If the check fails, the page offers every action and the brokers decide.
  const allowed = jobStates[state].actions.filter((action) =>
    access.data ? isAllowed(action, state, access.data) : access.error !== null,
  );
  const isReadOnly = access.data && allowed.length === 0 && state !== "active";
  return { allowed, isReadOnly };
}

function isAllowed(action: JobAction, state: JobState, access: Output<"jobs.access">): boolean {
  if (state === "scheduled") return access.writesTopic;
  return access.readsGroup && (action !== "retry" || access.writesTopic);
}

type JobPage = Output<"jobs.list">;

/**
 * Keeps the rows in place while a job or a dialog is open, or while the mouse or the keyboard's
 * focus is in the list. Otherwise a click on Remove could hit the job that has just moved there.
 */
function useSteadyPage(latest: JobPage | undefined, openHandle: string | null, hasDialog: boolean) {
  const ref = useRef<HTMLUListElement>(null);
  const shown = useRef({ page: latest, latest, changed: null as Job | null }).current;
  const [, setEventCount] = useState(0);
  const render = () => setEventCount((count) => count + 1);
  // On a touch screen, :hover would last until the next touch.
  const isPointedAt = matchMedia("(hover: hover)").matches && ref.current?.matches(":hover");
  const isInUse = hasDialog || isPointedAt || ref.current?.querySelector(":focus-visible");
  const isPaused = () =>
    shown.page?.jobs.some(({ handle }) => isInUse || handle === openHandle) ?? false;
  if (latest === undefined || !isPaused()) shown.page = latest;
  const { changed } = shown;
  if (changed && latest !== shown.latest) {
    // A promoted job stays scheduled for a moment, until the scheduler has appended it.
    const remains = ({ handle, cron }: Job) => handle !== changed.handle || cron !== null;
    shown.page = latest && { ...latest, jobs: latest.jobs.filter(remains) };
    shown.changed = null;
    // The button that has the focus is about to disappear with its job.
    ref.current?.focus({ preventScroll: true });
  }
  shown.latest = latest;
  return {
    page: shown.page,
    isPaused: isPaused(),
    list: { ref, onMouseEnter: render, onMouseLeave: render, onFocusIn: render },
    /** Shows the next result even while paused, because the user has changed a job. */
    onChanged: (job: Job) => void (shown.changed = job),
  };
}

/** Cursors only lead forward, so the pager remembers the page from which it reached each one. */
function Pager({ state, next }: { state: JobState; next: string | null | undefined }) {
  const cursor = urlParameter("cursor");
  const [previousOf] = useState(() => new Map<string | null, string | null>());
  if (cursor === null && !next) return null;
  const go = (to: string | null) => {
    setUrlParameters({ state, cursor: to, job: null }, { replace: false });
    scrollTo(0, 0);
  };
  const goForward = () => {
    if (!next) return;
    previousOf.set(next, cursor);
    go(next);
  };
  return (
    <nav class="queues-pager row" aria-label="Pages of jobs">
      <Button small disabled={cursor === null} onClick={() => go(null)}>
        First
      </Button>
      <Button
        small
        icon={ChevronLeft}
        disabled={!previousOf.has(cursor)}
        onClick={() => go(previousOf.get(cursor) ?? null)}
      >
        Previous
      </Button>
      <Button small disabled={next === null} onClick={goForward}>
        Next <ChevronRight />
      </Button>
    </nav>
  );
}
