import { type CliFlags, cli } from "@sordini/base/commands";
import type { ResetOffset } from "@sordini/client";
import { effectOf, explainReset } from "@sordini/model/group-progress";
import { useState } from "preact/hooks";
import type { Input } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Card,
  ChangeDialog,
  type Column,
  ErrorNotice,
  numberColumn,
  SegmentedField,
  Table,
  TextField,
  Waiting,
} from "../../components/index.ts";
import { formatCount, formatNumber, partitionName } from "../../text/format.ts";
import {
  parseInteger,
  parsePosition,
  positionArgument,
  selectionArgument,
} from "../../text/offsets.ts";
import { ActiveNotice } from "./active-notice.tsx";
import { usePartitionChoice } from "./partition-choice.tsx";
import type { GroupDialogProps } from "./target.ts";

type Target = Input<"groups.previewReset">["to"];

const kinds = [
  { value: "earliest", label: "Earliest" },
  { value: "latest", label: "Latest" },
  { value: "time", label: "Time" },
  { value: "shift", label: "Shift" },
  { value: "offset", label: "Offset" },
] as const;

/** A table that wraps its text renders all of its rows. */
const wrappedRowsMax = 100;

type Kind = (typeof kinds)[number]["value"];

const valueFields = {
  earliest: null,
  latest: null,
  time: {
    label: "Local time",
    type: "datetime-local",
    step: 1,
    hint: "The group continues with the first record at or after this time.",
  },
  shift: {
    label: "Records to shift by",
    type: "number",
    hint: "A positive number skips records, and a negative one repeats them.",
  },
  offset: { label: "Next offset to read", type: "number", min: 0 },
} as const;

export function ResetDialog({ group, target, onClose }: GroupDialogProps) {
  const [{ kind, text }, setTarget] = useState({ kind: "earliest" as Kind, text: "" });
  const { fields, selections, isEverything } = usePartitionChoice(group, { chooseAll: true });
  const to = parseTarget(kind, text);
  // Only a partition with a committed offset can be shifted, and null selects exactly those.
  const topics = kind === "shift" && isEverything ? null : selections;
  const isReady = to !== null && selections !== null && group.members.length === 0;
  const input = isReady ? { group: group.group, to, topics } : null;
  // The plan must not change while the user reads it. It is made again after a failed reset.
  const preview = useQuery("groups.previewReset", input, { refreshMs: null });
  const plan = preview.error ? undefined : preview.data;
  const valueField = valueFields[kind];
  const confirm = () => {
    if (group.members.length > 0) return "The group must have no members.";
    if (to === null) return kind === "time" ? "Enter a date and a time." : "Enter a whole number.";
    if (selections === null) return "Choose a topic, and valid partitions.";
    return plan ? { group: group.group, offsets: plan } : "This needs a preview first.";
  };
  return (
    <ChangeDialog
      title="Reset offsets"
      action="Reset offsets"
      endpoint="groups.reset"
      target={target}
      input={confirm()}
      command={cli("group reset", [group.group], {
        ...targetFlags(to),
        topic: topics?.map(selectionArgument),
      })}
      warning={plan && explainReset(plan)}
      success={(offsets) =>
        `Reset ${formatCount(offsets.length, "offset")}. ${explainReset(offsets)}`
      }
      onClose={onClose}
      wide
    >
      <ActiveNotice
        group={group}
        rule="Stop its consumers first, because they would overwrite the new offsets."
      />
      <SegmentedField
        label="Reset to"
        options={kinds}
        value={kind}
        onChange={(chosen) => setTarget({ kind: chosen, text: "" })}
      />
      {valueField && (
        <TextField
          key={kind}
          {...valueField}
          value={text}
          onChange={(typed) => setTarget({ kind, text: typed })}
        />
      )}
      {fields}
      <ErrorNotice error={preview.error} />
      {input && !plan && !preview.error && <Waiting />}
      {plan && <Preview plan={plan} />}
    </ChangeDialog>
  );
}

function Preview({ plan }: { plan: readonly ResetOffset[] }) {
  return (
    <Card flush>
      <Table
        label="Preview"
        rows={plan}
        columns={columns}
        rowKey={partitionName}
        urlPrefix="preview-"
        empty={null}
        wrap={plan.length <= wrappedRowsMax}
      />
    </Card>
  );
}

function parseTarget(kind: Kind, text: string): Target | null {
  if (kind === "earliest" || kind === "latest") return kind;
  if (kind !== "shift") return parsePosition(kind, text);
  const shiftBy = parseInteger(text);
  return shiftBy === null ? null : { shiftBy };
}

function targetFlags(to: Target | null): CliFlags {
  if (to === null) return { to: "POSITION" };
  if (typeof to === "object" && "shiftBy" in to) return { "shift-by": to.shiftBy };
  return { to: positionArgument(to) };
}

function effectCell(row: ResetOffset): string {
  const { skipped, repeated, lost } = effectOf([row]);
  const text = [
    row.previousOffset === null && "first commit",
    skipped > 0 && `skips ${formatNumber(skipped)}`,
    repeated > 0 && `repeats ${formatNumber(repeated)}`,
    lost > 0 && `${formatNumber(lost)} already deleted`,
  ]
    .filter(Boolean)
    .join(", ");
  return text === "" ? "No change" : text.charAt(0).toUpperCase() + text.slice(1);
}

const columns: readonly Column<ResetOffset>[] = [
  { id: "partition", header: "Partition", cell: partitionName },
  {
    id: "offsets",
    header: "Old → new",
    cell: ({ previousOffset, offset }) =>
      `${formatNumber(previousOffset)} → ${formatNumber(offset)}`,
  },
  { id: "effect", header: "Effect", cell: effectCell },
  numberColumn("New lag", ({ offset, endOffset }) => endOffset - offset, { optional: true }),
];
