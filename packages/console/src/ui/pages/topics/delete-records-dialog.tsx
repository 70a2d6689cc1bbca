import { cli } from "@sordini/base/commands";
import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  ChangeDialog,
  ErrorNotice,
  FieldRow,
  SegmentedField,
  TextField,
} from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";
import {
  parsePartitions,
  parsePosition,
  partitionsError,
  positionArgument,
} from "../../text/offsets.ts";
import { useFirstTopicId } from "./first-topic-id.ts";

const kinds = [
  { value: "latest", label: "All" },
  { value: "time", label: "Before a time" },
  { value: "offset", label: "Before an offset" },
] as const;

export function DeleteRecordsDialog({ topic, onClose }: { topic: string; onClose: () => void }) {
  const [kind, setKind] = useState<(typeof kinds)[number]["value"]>("latest");
  const [time, setTime] = useState("");
  const [offset, setOffset] = useState("");
  const [partitionsText, setPartitionsText] = useState("");
  const partitions = parsePartitions(partitionsText);
  const before = kind === "latest" ? kind : parsePosition(kind, kind === "time" ? time : offset);
  const lacksPartition = kind === "offset" && partitions?.length !== 1;
  const input =
    before === null || !partitions || lacksPartition ? null : { topic, partitions, before };
  const preview = useQuery("topics.previewDeleteRecords", input);
  const planned = preview.error === null ? preview.data : undefined;
  // The preview is refreshed, but the user has typed the name of the topic that existed before.
  const { topicId, idError } = useFirstTopicId(topic);
  const isReady = planned !== undefined && planned.offsetCount > 0 && topicId !== undefined;
  return (
    <ChangeDialog
      title="Delete records"
      action="Delete records"
      endpoint="topics.deleteRecords"
      input={isReady ? { ...planned.plan, topicId } : null}
      command={cli("topic delete-records", [topic], {
        before: before === null ? "POSITION" : positionArgument(before),
        partition: partitions,
      })}
      warning={warningOf(planned)}
      confirmName={topic}
      success={(deleted) => {
        if (deleted.offsetCount === 0) return { unchanged: "The records were already deleted." };
        return `Deleted ${describeLoss(deleted)} of "${topic}".`;
      }}
      onClose={onClose}
    >
      <SegmentedField label="Records to delete" options={kinds} value={kind} onChange={setKind} />
      <FieldRow>
        {kind === "time" && (
          <TextField
            label="Local time"
            type="datetime-local"
            step={1}
            value={time}
            onChange={setTime}
          />
        )}
        {kind === "offset" && (
          <TextField
            label="First offset to keep"
            type="number"
            min={0}
            value={offset}
            onChange={setOffset}
          />
        )}
        <TextField
          label="Partitions"
          placeholder={kind === "offset" ? "" : "All"}
          hint={kind === "offset" ? "Name exactly one partition." : "For example: 0, 3-5"}
          error={partitions ? null : partitionsError}
          value={partitionsText}
          onChange={setPartitionsText}
        />
      </FieldRow>
      <ErrorNotice error={preview.error ?? idError} />
    </ChangeDialog>
  );
}

type Deletion = Output<"topics.previewDeleteRecords">;

function warningOf(planned: Deletion | undefined): string {
  if (planned === undefined)
    return "The records are deleted from all replicas. This cannot be undone.";
  if (planned.offsetCount === 0) return "There are no such records, so there is nothing to delete.";
  return `This deletes ${describeLoss(planned)}. This cannot be undone.`;
}

/** There can be fewer records than offsets, because of transaction markers and compaction. */
function describeLoss({ plan, offsetCount }: Deletion): string {
  const partitions = formatCount(plan.partitions.length, "partition");
  return `up to ${formatCount(offsetCount, "record")} from ${partitions}`;
}
