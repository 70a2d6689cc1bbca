import { Pause, Play, Radio } from "lucide-preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Row, TailUpdate } from "../../../api/messages/model.ts";
import { useStream } from "../../client/hooks.ts";
import { isLive } from "../../client/liveness.ts";
import {
  Badge,
  Button,
  Card,
  EmptyState,
  ErrorNotice,
  ErrorState,
  Notice,
} from "../../components/index.ts";
import { formatCount, formatNumber, formatRate } from "../../text/format.ts";
import { ColumnPicker } from "./columns.tsx";
import { describeDeleted } from "./export-result.ts";
import { MessageTable, MissingRecords } from "./message-table.tsx";
import { shownTopic } from "./shown-messages.ts";
import { hasConditions, type View } from "./url-state.ts";

const rowsMax = 1_000;
/** The rate and the fraction of the sample are averaged over this many events. */
const recentEventsMax = 8;
/** The node sends a few events a second, even for an idle topic, unless it is overloaded. */
const behindAfterMs = 2_500;

interface Tail {
  readonly rows: readonly Row[];
  readonly skippedOffsets: number;
  readonly olderOffsets: number;
  readonly deleted: TailUpdate["deleted"];
  readonly recent: readonly TailUpdate[];
}

const emptyTail: Tail = { rows: [], skippedOffsets: 0, olderOffsets: 0, deleted: [], recent: [] };

/** Shows records as they arrive. Its parent must change its `key` prop whenever `view` changes. */
export function LiveTail({ view }: { view: View }) {
  const [input, setInput] = useState<{ view: View; cursor?: string | undefined } | null>({ view });
  const [tail, setTail] = useState(emptyTail);
  const [isRecreated, setRecreated] = useState(false);
  const cursor = useRef<string>(undefined);
  const stream = useStream("messages.tail", input, {
    onItem: (update) => {
      cursor.current = update.cursor;
      shownTopic.value = { topic: view.topic, topicId: update.topicId };
      if (update.isRecreated) {
        setRecreated(true);
        setTail(emptyTail);
      }
      setTail(({ rows, skippedOffsets, olderOffsets, deleted, recent }) => ({
        rows: update.rows.length === 0 ? rows : [...update.rows, ...rows].slice(0, rowsMax),
        skippedOffsets: skippedOffsets + update.skippedOffsets,
        olderOffsets: olderOffsets + update.olderOffsets,
        deleted: [...deleted, ...update.deleted],
        recent: [...recent, update].slice(-recentEventsMax),
      }));
    },
    resume: () => ({ view, cursor: cursor.current }),
  });
  const isPaused = input === null || stream.status === "failed";
  const resume = () => {
    setTail((old) => ({ ...old, recent: [] }));
    setInput({ view, cursor: cursor.current });
    stream.restart();
  };
  if (stream.status === "failed" && stream.error !== null && cursor.current === undefined) {
    return (
      <Card>
        <ErrorState error={stream.error} onRetry={resume} />
      </Card>
    );
  }
  const title = hasConditions(view) ? "Waiting for matching records" : "Waiting for records";
  return (
    <>
      <ErrorNotice error={stream.error?.isDisconnected ? null : stream.error} />
      {isRecreated && (
        <Notice>The topic was deleted and created again. These are the new topic's records.</Notice>
      )}
      <MissingRecords notices={steadyNotices(tail)} />
      <Card flush>
        <div class="messages-status">
          {isPaused ? (
            <Badge>Paused</Badge>
          ) : (
            <Activity tail={tail} view={view} isOpen={stream.status === "open"} />
          )}
          <Omissions tail={tail} />
          <div class="row messages-pager">
            <ColumnPicker />
            <Button
              small
              icon={isPaused ? Play : Pause}
              onClick={isPaused ? resume : () => setInput(null)}
            >
              {isPaused ? "Resume" : "Pause"}
            </Button>
          </div>
        </div>
        <MessageTable rows={tail.rows} empty={<EmptyState title={title} icon={Radio} />} />
      </Card>
    </>
  );
}

/** Says which of the selected records the tail may lack. */
function Omissions({ tail: { skippedOffsets, olderOffsets, deleted, rows } }: { tail: Tail }) {
  const older = formatCount(olderOffsets, "older offset");
  const texts = [
    skippedOffsets > 0 && `${formatCount(skippedOffsets, "record")} skipped so far.`,
    rows.length === rowsMax && `Only the newest ${formatNumber(rowsMax)} are kept.`,
    olderOffsets > 0 && `The tail stopped looking back, and left ${older} unread.`,
    describeDeleted(deleted),
  ];
  return <span class="muted">{texts.filter(Boolean).join(" ")}</span>;
}

/** Short transactions come and go, so only one that stays open is worth a notice. */
function steadyNotices({ recent }: Tail): TailUpdate | undefined {
  const last = recent.at(-1);
  const isStuck = recent.every((each) => each.heldBackOffsets > 0 && each.newOffsets === 0);
  const filterError = recent.find((each) => each.filterError !== null)?.filterError ?? null;
  return last && { ...last, filterError, heldBackOffsets: isStuck ? last.heldBackOffsets : 0 };
}

function Activity({ tail, view, isOpen }: { tail: Tail; view: View; isOpen: boolean }) {
  const events = tail.recent;
  const isBehind = useIsOverdue(events.at(-1));
  if (!isOpen || events.length === 0) return <Badge>Connecting</Badge>;
  const timed = events.filter(({ periodMs }) => periodMs !== null);
  const seconds = sumOf(timed, "periodMs") / 1000;
  const arrived = sumOf(events, "newOffsets");
  const skipped = sumOf(events, "skippedOffsets");
  const oneIn = arrived / Math.max(1, arrived - skipped);
  const fraction =
    oneIn < 2 ? `${Math.floor(100 / oneIn)}% of the` : `1 in ${formatNumber(Math.round(oneIn))}`;
  return (
    <>
      {isBehind ? (
        <Badge tone="warning">Behind: will skip to the newest records</Badge>
      ) : (
        <>
          <Badge tone="success">Live</Badge>
          {seconds > 0 && isLive.value && (
            <span>{formatRate(sumOf(timed, "newOffsets") / seconds)}</span>
          )}
        </>
      )}
      {skipped > 0 && (
        <Badge tone="warning">
          Sampling: {hasConditions(view) ? "searching" : "showing"} {fraction} records
        </Badge>
      )}
    </>
  );
}

/** Returns whether the event after `latest` should have arrived by now. */
function useIsOverdue(latest: TailUpdate | undefined): boolean {
  const [stale, setStale] = useState<TailUpdate>();
  useEffect(() => {
    const timer = setTimeout(() => setStale(latest), behindAfterMs);
    return () => clearTimeout(timer);
  }, [latest]);
  return stale === latest;
}

function sumOf(
  events: readonly TailUpdate[],
  field: "newOffsets" | "skippedOffsets" | "periodMs",
): number {
  return events.reduce((sum, event) => sum + (event[field] ?? 0), 0);
}
