import type { TopicPartition } from "@sordini/client";
import { hasView } from "../../client/features.ts";
import { Page, type PageProps } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { partitionName } from "../../text/format.ts";
import "./cluster.css";

const tabs = [
  { label: "Brokers", view: "brokers" },
  { label: "Quorum", view: "quorum" },
  { label: "Events", view: "events" },
  { label: "Moves", view: "moves" },
  { label: "Backups", view: "backups" },
  { label: "Connections", view: "connections" },
  { label: "Transactions", view: "transactions" },
] as const;

/** The header and the tabs that the views of the cluster share. */
export function ClusterLayout(props: Pick<PageProps, "actions" | "children">) {
  const shown = tabs
    .filter(({ view }) => hasView(view))
    .map(({ label, view }) => ({ label, href: link(view) }));
  return <Page title="Cluster" tabs={shown} {...props} />;
}

export function BrokerLink({ nodeId }: { nodeId: number }) {
  return <a href={link("broker", { nodeId })}>Broker {nodeId}</a>;
}

export function PartitionLink({ topic, partition }: TopicPartition) {
  return <a href={link("topicPartitions", { topic })}>{partitionName({ topic, partition })}</a>;
}
