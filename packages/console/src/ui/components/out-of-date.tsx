import { History } from "lucide-preact";
import {
  disconnectedAtMs,
  lostQuorum,
  nowMs,
  oldReadings,
  outOfDateSinceMs,
} from "../client/liveness.ts";
import { session } from "../client/session.ts";
import { link } from "../routing/links.ts";
import { formatAge, formatTime } from "../text/format.ts";
import "./out-of-date.css";

/**
 * Says why the data is no longer live and how old it is, and greys the page through its stylesheet.
 * The layout and every dialog contain it, so a view needs no code of its own for old data.
 */
export function OutOfDate() {
  const sinceMs = outOfDateSinceMs.value;
  if (sinceMs === null) return null;
  return (
    <div class="out-of-date">
      <History />
      <p>
        <strong role="alert">{describeCause()}</strong> This is the last known data, from{" "}
        {formatTime(sinceMs)} ({formatAge(nowMs.value - sinceMs)}) or earlier.{" "}
        {lostQuorum.value && <a href={link("quorum")}>Show quorum</a>}
      </p>
    </div>
  );
}

function describeCause(): string {
  if (disconnectedAtMs.value !== null) {
    const nodeId = session.value?.nodeId;
    const node = nodeId === undefined ? "sordini console" : `node ${nodeId}`;
    return `Lost the connection to ${node}. Reconnecting…`;
  }
  if (lostQuorum.value !== null) return lostQuorum.value.cause;
  const error = oldReadings.value.find((each) => each.error !== null)?.error;
  if (!error) return "Waiting for newer data.";
  return `Cannot refresh this page: ${error.message.replace(/\.?$/, ".")}`;
}
