import { restorePendingKey, restoreSourceKey, restoreTimeKey } from "@sordini/model";
import { anyText, boolean, type ConfigType, integer } from "./config-types.ts";
import { clusterWide } from "./setting-types.ts";

export const backupSettings = {
  "sordini.backup.interval.ms": clusterWide("300000", {
    type: integer("long", { min: 0 }),
    doc:
      "How often a cluster with an object store creates a backup. A restore loses what was " +
      "written after its backup. With 0, only `sordini backup create` creates backups.",
  }),
  "sordini.backup.retention.ms": clusterWide("604800000", {
    type: integer("long", { min: 1 }),
    doc:
      "How long a backup is kept, including the records and topics that have since been deleted. " +
      "The newest backup and the newest complete one never expire. A shorter value applies to " +
      "existing backups after a day.",
  }),
};

/** The topic settings of restores and mirrors. They have no default or broker setting. */
export const restoreMarks = new Map<string, { type: ConfigType<unknown>; doc: string }>([
  [
    restorePendingKey,
    {
      type: boolean(),
      doc: "While it is true, a mirror is read-only, and any other topic is closed to clients.",
    },
  ],
  [
    restoreSourceKey,
    {
      type: anyText("string"),
      doc:
        "The backup and the topic id that this topic came from. For a mirror, `mirror:` and the " +
        "ids of the source's cluster and topic, with the offsets at which it was promoted.",
    },
  ],
  [
    restoreTimeKey,
    {
      type: integer("long", { min: 0 }),
      doc: "When the restored topic opened. For retention.ms, no record is older than this time.",
    },
  ],
]);
