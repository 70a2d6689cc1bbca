import { cli } from "@sordini/base/commands";
import { ChangeDialog, Notice } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { navigate } from "../../routing/location.ts";
import { formatCount } from "../../text/format.ts";
import { selectionArgument } from "../../text/offsets.ts";
import { ActiveNotice } from "./active-notice.tsx";
import { usePartitionChoice } from "./partition-choice.tsx";
import type { GroupDialogProps } from "./target.ts";

export function DeleteOffsetsDialog({ group, target, onClose }: GroupDialogProps) {
  const { fields, selections } = usePartitionChoice(group, { chooseAll: false });
  const committed = group.partitions.filter(
    ({ topic, partition, offset }) =>
      offset !== null &&
      selections?.some(
        (each) =>
          each.topic === topic &&
          (each.partitions.length === 0 || each.partitions.includes(partition)),
      ),
  );
  // The request names the offsets that the dialog has counted, and none that is committed later.
  const topics = Array.from(
    Map.groupBy(committed, ({ topic }) => topic),
    ([topic, rows]) => {
      return { topic, partitions: rows.map(({ partition }) => partition) };
    },
  );
  return (
    <ChangeDialog
      title="Delete offsets"
      action="Delete offsets"
      endpoint="groups.deleteOffsets"
      target={target}
      input={
        topics.length > 0
          ? { group: group.group, topics }
          : "Choose partitions that have an offset."
      }
      command={cli("group delete-offsets", [group.group], {
        topic: selections?.map(selectionArgument) ?? "TOPIC",
      })}
      warning={
        committed.length === 0
          ? undefined
          : `The group loses its position in ${formatCount(committed.length, "partition")}. Its ` +
            "consumers then start where their own settings say, so they may skip or repeat records."
      }
      success={(deleted) => {
        if (deleted.length === 0) return { unchanged: "The offsets were already deleted." };
        return `Deleted ${formatCount(deleted.length, "offset")}.`;
      }}
      onClose={onClose}
    >
      <ActiveNotice
        group={group}
        rule="You can delete only the offsets of topics that no member subscribes to."
      />
      {fields}
      {selections && committed.length === 0 && (
        <Notice>The group has no committed offset in these partitions.</Notice>
      )}
    </ChangeDialog>
  );
}

export function DeleteGroupDialog({ group, target, onClose }: GroupDialogProps) {
  const name = group.group;
  return (
    <ChangeDialog
      title="Delete the group"
      action="Delete group"
      endpoint="groups.delete"
      target={target}
      input={group.members.length === 0 ? { group: name } : "The group must have no members."}
      command={cli("group delete", [name])}
      warning="This deletes the group with all of its committed offsets, and cannot be undone."
      success={`Deleted group "${name}".`}
      onDone={() => navigate(link("groups"))}
      onClose={onClose}
    >
      <ActiveNotice group={group} rule="Stop its consumers before you delete it." />
    </ChangeDialog>
  );
}
