import { ChevronLeft, ChevronRight, SearchX } from "lucide-preact";
import { useRef, useState } from "preact/hooks";
import { useAppOfTopic } from "../../client/apps.ts";
import type { PageUpdate, Row } from "../../../api/messages/model.ts";
import { useStream } from "../../client/hooks.ts";
import {
  Button,
  Card,
  EmptyState,
  ErrorNotice,
  ErrorState,
  Loading,
  Notice,
  ProgressBar,
  Warnings,
} from "../../components/index.ts";
import { formatCount, formatNumber } from "../../text/format.ts";
import { ColumnPicker } from "./columns.tsx";
import { describeDeleted, describeUndecoded } from "./export-result.ts";
import { MessageTable, MissingRecords } from "./message-table.tsx";
import { shownTopic } from "./shown-messages.ts";
import {
  currentOrigin,
  hasConditions,
  openDialog,
  type PageInput,
  select,
  withoutStart,
} from "./url-state.ts";

/** A page that is being read, perhaps in several requests. Its counts cover all of them. */
type Progress = PageUpdate;

/** Shows one page of records. Its parent must change its `key` prop whenever `request` changes. */
export function RecordBrowser({ request }: { request: PageInput }) {
  const { progress, stream, isRunning, stop, proceed } = usePage(request);
  const { view } = request;
  if (progress === undefined && stream.error !== null) {
    return (
      <Card>
        <ErrorState error={stream.error} onRetry={stream.restart} />
      </Card>
    );
  }
  const isComplete = progress?.status === "full" || progress?.status === "end";
  // The order stays the same when the user pages in the other direction.
  const isReversed = (progress?.direction === "backward") !== (currentOrigin() === "newest");
  const rows: readonly Row[] = (isReversed ? progress?.rows.toReversed() : progress?.rows) ?? [];
  const empty = isRunning ? <Loading /> : <NoRecords request={request} progress={progress} />;
  return (
    <>
      <ErrorNotice error={stream.error} />
      <MissingRecords notices={progress} />
      {progress && <Warnings sentences={describeGaps(progress, request, isRunning)} />}
      {progress && <LatestOfKey request={request} progress={progress} />}
      <Card flush>
        <div class="messages-status">
          <span role="status">{progress ? describe(progress, request) : "Reading…"}</span>
          {!isComplete && hasConditions(view) && (
            <ProgressBar
              label="Progress of the search"
              fraction={progress ? progress.scannedOffsets / progress.totalOffsets : 0}
            />
          )}
          {!isComplete && (
            <Button small onClick={isRunning ? stop : proceed}>
              {isRunning ? "Stop" : "Continue"}
            </Button>
          )}
          <ColumnPicker />
          <Pager progress={isRunning ? undefined : progress} />
        </div>
        <MessageTable rows={rows} empty={empty} />
        {rows.length > 15 && (
          <div class="messages-status bottom">
            <Pager progress={isRunning ? undefined : progress} />
          </div>
        )}
      </Card>
    </>
  );
}

/** Reads a page. A stopped or interrupted scan continues from its cursor in a new request. */
function usePage(request: PageInput) {
  const [input, setInput] = useState<PageInput | null>(request);
  const [progress, setProgress] = useState<Progress>();
  // Several events can arrive between two renders, so the state alone could be out of date.
  const latest = useRef<Progress>(undefined);
  // This is the progress that the previous requests for this page have made.
  const earlier = useRef<Progress>(undefined);
  const remainder = (): PageInput => {
    earlier.current = latest.current;
    return latest.current ? remainderOf(request, latest.current) : request;
  };
  const stream = useStream("messages.page", input, {
    onItem: (update) => {
      shownTopic.value = { topic: request.view.topic, topicId: update.topicId };
      const rows = [...(latest.current?.rows ?? []), ...update.rows];
      latest.current = { ...combine(earlier.current, update), rows };
      setProgress(latest.current);
      if (update.status !== "scanning") setInput(null);
    },
    resume: remainder,
  });
  const proceed = () => {
    setInput(remainder());
    stream.restart();
  };
  const isRunning = input !== null && stream.status !== "failed";
  return { progress, stream, isRunning, stop: () => setInput(null), proceed };
}

function remainderOf(request: PageInput, { direction, older, newer, rows }: Progress): PageInput {
  const start =
    direction === "backward"
      ? { at: "before" as const, cursor: older ?? "" }
      : { at: "after" as const, cursor: newer ?? "" };
  return { ...request, start, limit: request.limit - rows.length };
}

/** Extends the event of a continued scan to the whole page. */
function combine(earlier: Progress | undefined, update: PageUpdate): Progress {
  if (earlier === undefined) return update;
  return {
    ...update,
    ...(update.direction === "backward" ? { newer: earlier.newer } : { older: earlier.older }),
    scannedOffsets: earlier.scannedOffsets + update.scannedOffsets,
    totalOffsets: earlier.scannedOffsets + update.totalOffsets,
    deleted: [...earlier.deleted, ...update.deleted],
    filterError: earlier.filterError ?? update.filterError,
    schemaProblem: earlier.schemaProblem ?? update.schemaProblem,
  };
}

function describeGaps(progress: Progress, { view }: PageInput, isRunning: boolean) {
  const { status, schemaProblem, deleted, totalOffsets, scannedOffsets } = progress;
  const isStopped = !isRunning && (status === "timeLimit" || status === "scanning");
  const cause = status === "timeLimit" ? "stopped at its time limit" : "has stopped";
  const left = formatCount(totalOffsets - scannedOffsets, "offset");
  return [
    isStopped ? `The search ${cause}, with ${left} unread. Continue to read further.` : null,
    hasConditions(view) && schemaProblem ? describeUndecoded(schemaProblem) : null,
    describeDeleted(deleted),
  ];
}

function describe({ rows, scannedOffsets, totalOffsets }: Progress, { view }: PageInput): string {
  if (!hasConditions(view)) {
    const order = currentOrigin() === "newest" ? "newest first" : "oldest first";
    return `${formatCount(rows.length, "record")}, ${order}`;
  }
  const searched = `${formatNumber(scannedOffsets)} of ${formatCount(totalOffsets, "offset")}`;
  return `${formatCount(rows.length, "match", "matches")}, searched ${searched}`;
}

function Pager({ progress }: { progress: Progress | undefined }) {
  const { older = null, newer = null, beforeStart = null } = progress ?? {};
  // The records before the start are outside the selection, so going there removes the start.
  const toOlder =
    older === null && beforeStart !== null
      ? {
          label: "Before the start",
          cursor: beforeStart,
          to: { ...withoutStart, before: beforeStart },
        }
      : { label: "Older", cursor: older, to: { before: older } };
  const toNewer = { label: "Newer", cursor: newer, to: { after: newer } };
  const buttons = currentOrigin() === "newest" ? [toNewer, toOlder] : [toOlder, toNewer];
  const goTo = (parameters: Record<string, string | null>) => {
    select(parameters);
    scrollTo(0, 0);
  };
  return (
    <div class="row messages-pager">
      {buttons.map(({ label, cursor, to }, index) => (
        <Button key={label} small disabled={cursor === null} onClick={() => goTo(to)}>
          {index === 0 && <ChevronLeft />}
          {label}
          {index === 1 && <ChevronRight />}
        </Button>
      ))}
    </div>
  );
}

function LatestOfKey({ request, progress }: { request: PageInput; progress: Progress }) {
  const { view, start } = request;
  const [first] = progress.rows;
  const isNarrowed = Boolean(view.search || view.filter || view.partitions);
  const isLatest = start.at === "newest" && !isNarrowed && progress.unavailable.length === 0;
  if (!view.key || !isLatest || !first || "problem" in first) return null;
  const latest = first.value === null ? "latest record, a tombstone," : "latest record";
  const address = `offset ${first.offset} of partition ${first.partition}`;
  return <Notice>{`The key's ${latest} is at ${address}.`}</Notice>;
}

function NoRecords({ request, progress }: { request: PageInput; progress: Progress | undefined }) {
  const { view, start } = request;
  const isWritable = useAppOfTopic(view.topic) === null;
  if (progress?.status !== "end") {
    return <EmptyState title="Nothing found so far" icon={SearchX} />;
  }
  if (progress.unavailable.length > 0 || progress.heldBackOffsets > 0) {
    return <EmptyState title="Nothing found in the records that could be read" icon={SearchX} />;
  }
  if (hasConditions(view)) return <EmptyState title="No records match" icon={SearchX} />;
  if ("cursor" in start || view.from) {
    return <EmptyState title="There are no more records in this direction" />;
  }
  const action = <Button onClick={() => openDialog("produce")}>Produce a record</Button>;
  return <EmptyState title="There are no records yet" action={isWritable && action} />;
}
