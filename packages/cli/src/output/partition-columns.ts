import type { GroupPartitionLag, TopicPartition } from "@sordini/client";
import { commitAgeColumn, lagSummaryColumns } from "./lag.ts";
import type { Column } from "./table.ts";

export const partitionColumns: readonly Column<TopicPartition>[] = [
  { title: "TOPIC", value: ({ topic }) => topic },
  { title: "PARTITION", value: ({ partition }) => partition, align: "right" },
];

export const lagColumns: readonly Column<GroupPartitionLag>[] = [
  ...partitionColumns,
  { title: "COMMITTED", value: ({ offset }) => offset, align: "right" },
  { title: "END", value: ({ endOffset }) => endOffset, align: "right" },
  ...lagSummaryColumns,
  commitAgeColumn,
  { title: "MEMBER", value: ({ memberId }) => memberId },
];
