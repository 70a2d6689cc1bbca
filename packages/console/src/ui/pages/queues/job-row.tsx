import type { QueueWorker } from "@sordini/client";
import { ChevronDown, ChevronRight, Repeat } from "lucide-preact";
import type { Output } from "../../client/calls.ts";
import { Badge, Button, Notice, Properties } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatAge, formatCount, formatDateTime, formatDuration } from "../../text/format.ts";
import { InlineField, Reason, VisibleText } from "../messages/field.tsx";
import { FieldSection, HeadersSection, StackSection } from "../messages/record-content.tsx";
import { type JobAction, jobActions } from "./job-dialog.tsx";

export type Job = Output<"jobs.list">["jobs"][number];

interface JobRowProps {
  readonly job: Job;
  readonly topic: string;
  readonly nowMs: number;
  readonly worker: QueueWorker | undefined;
  readonly actions: readonly JobAction[];
  readonly isOpen: boolean;
  readonly onToggle: () => void;
  readonly onAction: (action: JobAction) => void;
}

const previewLengthMax = 300;

/** One job in a few lines, which expand to everything that is known about it. */
export function JobRow(props: JobRowProps) {
  const { job, nowMs, worker, actions, isOpen, onToggle, onAction } = props;
  const name = /^\d+:\d+$/.test(job.id) ? `Job ${job.id}` : job.id;
  return (
    <li class="queues-job">
      <div class="queues-job-summary">
        <div class="queues-job-heading">
          <button type="button" class="queues-job-name" aria-expanded={isOpen} onClick={onToggle}>
            {isOpen ? <ChevronDown /> : <ChevronRight />}
            <VisibleText text={name} />
          </button>
          {job.cron !== null && (
            <Badge tone="info">
              <Repeat /> <code>{job.cron}</code> {job.timeZone}
            </Badge>
          )}
          <span class="muted small">{factsOf(job, nowMs, worker).join(" · ")}</span>
        </div>
        <JobPreview job={job} />
        <div class="queues-job-actions row">
          {actions.map((action) => {
            const { label, icon } = jobActions[action];
            return (
              <Button
                key={action}
                small
                icon={icon}
                variant={action === "remove" ? "ghost" : "secondary"}
                label={`${label} ${name}`}
                onClick={() => onAction(action)}
              >
                {label}
              </Button>
            );
          })}
        </div>
      </div>
      {isOpen && <JobDetails job={job} topic={props.topic} />}
    </li>
  );
}

/** The beginning of a job's value, and its error. */
export function JobPreview({ job: { value, error, isOmitted } }: { job: Job }) {
  const start = value && { ...value, text: value.text.slice(0, previewLengthMax) };
  return (
    <div class="queues-job-preview">
      <p>
        <InlineField field={start} absent={isOmitted ? "too large, or not kept" : "no value"} />
      </p>
      {error && (
        <Reason
          failure={{
            error: error.name,
            message: error.message,
            stack: error.stack ?? "",
            step: "",
          }}
        />
      )}
    </div>
  );
}

function factsOf(job: Job, nowMs: number, worker: QueueWorker | undefined): string[] {
  const { state, attempts, dueAtMs, failedAtMs, timestampMs } = job;
  const facts = [];
  if (dueAtMs !== null) {
    const waitMs = Math.ceil((dueAtMs - nowMs) / 1000) * 1000;
    facts.push(waitMs > 0 ? `Due in ${formatDuration(waitMs)}` : `Due ${formatAge(-waitMs)}`);
  } else if (failedAtMs !== null) facts.push(`Failed ${formatAge(nowMs - failedAtMs)}`);
  else if (timestampMs !== null) facts.push(`Added ${formatAge(nowMs - timestampMs)}`);
  if (state === "active") facts.push(`attempt ${attempts}`);
  else if (attempts > 0) facts.push(formatCount(attempts, "attempt"));
  if (worker) facts.push(`${worker.clientId} at ${worker.host}`);
  return facts;
}

function JobDetails({ job, topic }: { job: Job; topic: string }) {
  const { partition, offset, key, value } = job;
  const timeOf = (ms: number | null) => (ms === null ? undefined : formatDateTime(ms));
  const record = (
    <a href={link("topicMessages", { topic, record: `${partition}-${offset}` })}>
      Offset {offset} of {topic}-{partition}
    </a>
  );
  const properties = {
    Id: (
      <code>
        <VisibleText text={job.id} />
      </code>
    ),
    Key: key ? <InlineField field={key} /> : undefined,
    Record: offset === null ? undefined : record,
    Tick: timeOf(job.tickMs),
    Added: timeOf(job.timestampMs),
    Due: timeOf(job.dueAtMs),
    Failed: timeOf(job.failedAtMs),
    Worker: job.worker ?? undefined,
  };
  const absent = job.isOmitted ? "It exceeds 1 MiB, or was not kept." : "The job has no value.";
  return (
    <div class="queues-job-details">
      <div class="stack">
        <FieldSection label="Value" field={value} absent={absent} />
        {value?.isTruncated && (
          <Notice>
            Only the beginning is shown. <code>sordini queue jobs</code> prints the whole job.
          </Notice>
        )}
      </div>
      <div class="stack">
        <h3>Details</h3>
        <Properties items={properties} />
        {job.headerCount > 0 && <HeadersSection content={job} />}
      </div>
      {job.error?.stack && <StackSection stack={job.error.stack} />}
    </div>
  );
}
