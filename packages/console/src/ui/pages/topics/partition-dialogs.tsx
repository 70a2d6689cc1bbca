import { cli } from "@sordini/base/commands";
import { useState } from "preact/hooks";
import { useQuery } from "../../client/hooks.ts";
import { ChangeDialog, ErrorNotice, Notice, TextField } from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";
import { parseInteger } from "../../text/offsets.ts";
import type { TopicDialogProps } from "./delete-records-dialog.tsx";

interface Props extends TopicDialogProps {
  /** The number that the dialog changes. */
  readonly current: number;
}

export function AddPartitionsDialog({ topic, target, current, onClose }: Props) {
  const [text, setText] = useState(String(current + 1));
  const count = parseInteger(text) ?? 0;
  // A refresh could add or remove the confirmation while the user is typing.
  const preview = useQuery("apps.previewAddPartitions", { topic }, { refreshMs: null });
  const { risks = [], warnings = [] } = preview.data ?? {};
  const yes = risks.length + warnings.length > 0;
  const input = preview.data ? { topic, count, acceptsRisks: yes } : "This needs a preview first.";
  return (
    <ChangeDialog
      title="Add partitions"
      action="Add partitions"
      endpoint="topics.addPartitions"
      target={target}
      input={count > current ? input : `Enter a whole number above ${current}.`}
      command={cli("topic alter", [topic], { partitions: text || "COUNT", yes })}
      confirmName={yes ? topic : undefined}
      warning={
        "Partitions cannot be removed later. Most keys will map to another partition, " +
        "so their new records are not ordered after their old ones."
      }
      success={`Topic "${topic}" now has ${formatCount(count, "partition")}.`}
      onClose={onClose}
    >
      <TextField
        label="Total number of partitions"
        type="number"
        min={current + 1}
        hint={`The topic has ${formatCount(current, "partition")} now.`}
        value={text}
        onChange={setText}
      />
      <ErrorNotice error={preview.error} />
      {[...risks, ...warnings].map((sentence) => (
        <Notice key={sentence} tone="warning">
          {sentence}
        </Notice>
      ))}
    </ChangeDialog>
  );
}

export function ReplicationFactorDialog({ topic, target, current, onClose }: Props) {
  const [text, setText] = useState(String(current));
  const replicationFactor = parseInteger(text) ?? 0;
  const isLower = replicationFactor > 0 && replicationFactor < current;
  const loss = "This deletes replicas, so the topic will survive fewer broker failures.";
  return (
    <ChangeDialog
      title="Change the replication factor"
      action="Change replication factor"
      endpoint="topics.setReplicationFactor"
      target={target}
      input={replicationFactor > 0 ? { topic, replicationFactor } : "Enter a whole number above 0."}
      command={cli("topic alter", [topic], { "replication-factor": text || "COUNT" })}
      warning={isLower ? loss : undefined}
      success={({ moves }) => {
        const replicas = formatCount(replicationFactor, "replica");
        if (moves > 0) return `Topic "${topic}" is changing to ${replicas}.`;
        return { unchanged: `Topic "${topic}" already has ${replicas}.` };
      }}
      onClose={onClose}
    >
      <TextField
        label="Replication factor"
        type="number"
        min={1}
        hint={`The replication factor is ${current} now.`}
        value={text}
        onChange={setText}
      />
      {replicationFactor > current && (
        <Notice>
          The controller chooses the brokers. The topic stays available while they copy it.
        </Notice>
      )}
    </ChangeDialog>
  );
}
