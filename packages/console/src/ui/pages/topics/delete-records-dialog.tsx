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
  type TopicTarget,
} from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";
import {
  parsePartitions,
  parsePosition,
  partitionsError,
  positionArgument,
} from "../../text/offsets.ts";

const kinds = [
  { value: "latest", label: "All" },
  { value: "time", label: "Before a time" },
  { value: "offset", label: "Before an offset" },
] as const;

export interface TopicDialogProps {
  readonly topic: string;
  readonly target: TopicTarget;
  readonly onClose: () => void;
}

export function DeleteRecordsDialog({ topic, target, onClose }: TopicDialogProps) {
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
  const confirm = () => {
    if (before === null) return `Enter a valid ${kind}.`;
    if (input === null) return "Correct the partitions.";
    if (planned === undefined) return "This needs a preview first.";
    return planned.offsetCount > 0 ? planned.plan : "No record is selected.";
  };
  return (
    <ChangeDialog
      title="Delete records"
      action="Delete records"
      endpoint="topics.deleteRecords"
      target={target}
      input={confirm()}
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
      <ErrorNotice error={preview.error} />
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
