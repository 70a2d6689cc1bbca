import { History } from "lucide-preact";
import { useState } from "preact/hooks";
import type { DetailedEvent } from "../../../api/endpoints/events.ts";
import { useDebounced, useStream } from "../../client/hooks.ts";
import {
  Badge,
  Card,
  EmptyState,
  ErrorState,
  Loading,
  SearchField,
  SelectField,
  Toolbar,
  Warnings,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { useUrlState } from "../../routing/location.ts";
import { formatCount, formatDateTime, formatTimestamp } from "../../text/format.ts";
import { ClusterLayout } from "./cluster-layout.tsx";
import { nodeOptions, parseNodeId } from "./node-filter.ts";
import { addUpdate, type Timeline } from "./timeline.ts";

/** Each value lists prefixes of event types: "topic" selects "topic.deleted", for example. */
const typeOptions = [
  { value: "", label: "All types" },
  { value: "controller,leader,isr,partition", label: "Elections and ISR changes" },
  { value: "controller", label: "Controller elections" },
  { value: "leader", label: "Partition leaders" },
  { value: "isr", label: "ISR changes" },
  { value: "partition", label: "Offline partitions" },
  { value: "broker", label: "Brokers" },
  { value: "move", label: "Moves" },
  { value: "topic,config", label: "Topics and configs" },
  { value: "group", label: "Group rebalances" },
  { value: "log", label: "Retention and compaction" },
];

export function EventsPage() {
  const [type, setType] = useUrlState("type");
  const [topic, setTopic] = useUrlState("topic");
  const [node, setNode] = useUrlState("node");
  const [timeline, setTimeline] = useState<Timeline | null>(null);
  const filter = {
    types: type === "" ? undefined : type.split(","),
    topic: useDebounced(topic.trim()) || undefined,
    nodeId: parseNodeId(node),
  };
  const stream = useStream("events.follow", filter, {
    onStart: () => setTimeline(null),
    onItem: (update) => setTimeline((old) => addUpdate(old, update)),
    resume: (input) => ({ ...input, after: timeline?.cursor.slice() }),
  });
  const nodes = timeline ? [...timeline.cursor, ...timeline.unreachable] : [];
  const isKnownType = typeOptions.some(({ value }) => value === type);
  const { error, status } = stream;
  return (
    <ClusterLayout>
      <Card flush>
        <div class="cluster-padded">
          <Toolbar>
            <SelectField
              label="Type"
              hideLabel
              options={isKnownType ? typeOptions : [...typeOptions, { value: type, label: type }]}
              value={type}
              onChange={setType}
            />
            <SelectField
              label="Node"
              hideLabel
              options={nodeOptions("Node", nodes, node)}
              value={node}
              onChange={setNode}
            />
            <SearchField label="Exact topic name" value={topic} onChange={setTopic} />
            <span class="table-count">
              {status === "open" && <Badge tone="success">Live</Badge>}
              {status === "connecting" && timeline && <Badge tone="warning">Reconnecting</Badge>}
            </span>
          </Toolbar>
        </div>
        {error && (status === "failed" || timeline === null) ? (
          <ErrorState error={error} onRetry={stream.restart} />
        ) : (
          <Events timeline={timeline} />
        )}
      </Card>
    </ClusterLayout>
  );
}

function Events({ timeline }: { timeline: Timeline | null }) {
  if (timeline === null) return <Loading />;
  const { events, omittedCount, cursor, unreachable, nodesWithGaps } = timeline;
  const failures = unreachable.map(
    ({ nodeId, message }) => `Cannot read the events of node ${nodeId}: ${message}`,
  );
  const gaps = nodesWithGaps.map(
    (nodeId) => `Node ${nodeId} has restarted or dropped old events, so some may be missing.`,
  );
  const starts = cursor.map(
    ({ nodeId, startedAtMs }) => `node ${nodeId} at ${formatDateTime(startedAtMs)}`,
  );
  return (
    <>
      <Warnings sentences={[...failures, ...gaps]} />
      {events.length === 0 ? (
        <EmptyState
          title={unreachable.length === 0 ? "No events match" : "No known events match"}
          icon={History}
        >
          New events appear here as they happen.
        </EmptyState>
      ) : (
        <ol class="cluster-events" aria-label="Events">
          {events.map((event) => (
            <EventItem key={event.id} event={event} />
          ))}
        </ol>
      )}
      <p class="cluster-padded muted small">
        {omittedCount > 0 && `This list omits ${formatCount(omittedCount, "older event")}. `}
        Each node keeps only its recent events, in memory, and uses its own clock. A summary of a
        burst knows only its first 100 topics. Recording began on {starts.join(", ")}.
      </p>
    </>
  );
}

const subjectsShownMax = 5;

function EventItem({ event }: { event: DetailedEvent }) {
  const { timeMs, nodeId, type, level, message, broker, details } = event;
  const subjects = event.subjects.length > 0 ? event.subjects : [event];
  const links = subjects.flatMap(({ topic, group }) => {
    if (group !== null) return [{ name: group, href: link("group", { group }) }];
    if (topic === null || type === "topic.deleted" || type === "topic.unsaved") return [];
    return [{ name: topic, href: link("topicPartitions", { topic }) }];
  });
  if (broker !== null && type.startsWith("broker.") && type !== "broker.unregistered") {
    links.push({ name: `Broker ${broker}`, href: link("broker", { nodeId: broker }) });
  }
  return (
    <li>
      <time class="muted small" title={formatTimestamp(timeMs)}>
        {formatDateTime(timeMs)}
      </time>
      <Badge tone={level === "warn" ? "warning" : "neutral"}>{type}</Badge>
      <div>
        {message}
        {links.slice(0, subjectsShownMax).map(({ name, href }) => (
          <span key={href} class="small">
            {" · "}
            <a href={href}>{name}</a>
          </span>
        ))}
        {details.length > 0 && (
          <details>
            <summary class="muted">Partitions</summary>
            {details.map((detail, index) => (
              <p key={index}>{detail}</p>
            ))}
          </details>
        )}
      </div>
      <span class="muted small" title="The node that recorded the event">
        Node {nodeId}
      </span>
    </li>
  );
}
