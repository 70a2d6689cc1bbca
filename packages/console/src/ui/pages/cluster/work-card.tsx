import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { useStream } from "../../client/hooks.ts";
import { Button, Card, ErrorNotice, Loading, Notice } from "../../components/index.ts";
import { formatByteRate, formatBytes, formatCount, formatDuration } from "../../text/format.ts";
import { Meter } from "./broker-state.tsx";

export interface WorkCardProps {
  /** The broker that is draining, or null for the balancing run. */
  readonly drain: number | null;
  readonly isDrained?: boolean;
  readonly onStop: () => void;
}

/** Shows the progress of a balancing run or a drain, including the moves that have not started. */
export function WorkCard({ drain, isDrained = false, onStop }: WorkCardProps) {
  const action = (
    <Button small onClick={onStop}>
      {drain === null ? "Stop balancing" : "Stop drain"}
    </Button>
  );
  return (
    <Card title={drain === null ? "Balancing" : `Drain of broker ${drain}`} actions={action}>
      {isDrained ? (
        <Notice tone="success">
          Broker {drain} is drained. It gets no replicas until you stop the drain.
        </Notice>
      ) : (
        <Progress drain={drain} />
      )}
    </Card>
  );
}

function Progress({ drain }: { drain: number | null }) {
  const [progress, setProgress] = useState<Output<"moves.follow"> | null>(null);
  const [bar, setBar] = useState({ bytesMax: 0, movesMax: 1, fraction: 0 });
  const onItem = (item: Output<"moves.follow">) => {
    setProgress(item);
    // The totals omit the moves that have ended, so the bar uses the largest ones that it has seen.
    // The bytes are unknown whenever one move starts or ends, and then the number of moves counts.
    setBar((old) => {
      const moves = item.runningCount + item.plannedCount;
      const movesMax = Math.max(old.movesMax, moves);
      const bytesMax = Math.max(old.bytesMax, item.bytesTotal ?? 0);
      const ended = moves === 0 ? 0 : 1 - moves / movesMax;
      const copied = item.bytesTotal ? copiedFraction({ ...item, bytesTotal: bytesMax }) : null;
      return { bytesMax, movesMax, fraction: Math.max(old.fraction, copied ?? ended) };
    });
  };
  const { error, status } = useStream("moves.follow", { drain }, { onItem });
  if (error && !error.isDisconnected) return <ErrorNotice error={error} />;
  if (status === "ended") return <p>All moves have ended.</p>;
  if (progress === null) return <Loading />;
  const { bytesLeft, bytesPerSecond, timeLeftMs, runningCount, plannedCount, waits } = progress;
  return (
    <>
      <Meter label="Progress" fraction={bar.fraction} />
      <p>
        {formatCount(runningCount, "move")} running and {plannedCount} planned
        {bytesLeft !== null && ` · ${formatBytes(bytesLeft)} left`}
        {` · ${formatByteRate(bytesPerSecond)}`}
        {timeLeftMs !== null && ` · about ${formatDuration(timeLeftMs)} to go`}
      </p>
      {/* The list of moves below says why each running move waits. */}
      {runningCount === 0 && waits.map((wait) => <Notice key={wait}>{wait}</Notice>)}
    </>
  );
}

/** Returns how much of a move has been copied, from 0 to 1, or null if that is unknown. */
export function copiedFraction(copy: { bytesLeft: number | null; bytesTotal: number | null }) {
  const { bytesLeft, bytesTotal } = copy;
  if (bytesLeft === null || bytesTotal === null) return null;
  return bytesTotal === 0 ? 1 : 1 - bytesLeft / bytesTotal;
}
