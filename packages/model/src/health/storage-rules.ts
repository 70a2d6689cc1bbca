import { counted, type NodeId } from "@sordini/base";
import { inBytes } from "@sordini/base/amounts";
import type { BrokerReport, DirectoryFacts, QuarantineSample, Sample } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import { listed, merged, sampleAbout } from "./wording.ts";

/** A broker's report, together with its id. */
export type NodeReport = BrokerReport & { readonly nodeId: NodeId };

type Disk = DirectoryFacts & { readonly nodeId: NodeId };

/** Finds disks that have failed, are full, or are used to more than `usedPercentMax`. */
export function checkDisks(reports: readonly NodeReport[], usedPercentMax: number): Finding[] {
  const disks = reports.flatMap(({ nodeId, directories }) =>
    directories.map((directory) => ({ ...directory, nodeId })),
  );
  const inState = (wanted: Disk["state"]) =>
    sampleAbout(
      "broker",
      disks
        .filter(({ state }) => state === wanted)
        .map((disk) => ({ name: disk.nodeId, text: nameOf(disk) })),
    );
  const failed = inState("failed");
  const full = inState("full");
  const nearlyFull = sampleAbout(
    "broker",
    disks
      .filter((disk) => disk.state === "online" && usedPercent(disk) > usedPercentMax)
      .map((disk) => ({
        name: disk.nodeId,
        text: `${nameOf(disk)} (${Math.floor(usedPercent(disk))}%)`,
      })),
  );
  return [
    ...finding("disk-failed", failed, {
      message: `A disk has failed: ${listed(failed)}`,
      advice:
        "Replace the disk and restart the broker, which then copies its replicas again. " +
        "`sordini cluster log-dirs` shows what was on it.",
    }),
    ...finding("disk-full", full, {
      message: `A disk is full, or its broker is out of file descriptors: ${listed(full)}`,
      advice:
        "Grow the volume, lower a topic's retention.ms, or free space with " +
        "`sordini topic delete TOPIC` or `sordini quarantine delete`. The broker then " +
        "recovers by itself. `sordini cluster log-dirs` shows what uses the space.",
    }),
    ...finding("disk-nearly-full", nearlyFull, {
      message: `A disk is more than ${usedPercentMax}% full: ${listed(nearlyFull)}`,
      advice:
        "Grow the volume, or free space: `sordini cluster log-dirs` shows what uses it, and " +
        "`sordini topic alter TOPIC --config retention.ms=MS` shortens a topic's retention.",
    }),
  ];
}

/** Finds logs that cannot be used, or that a transaction blocks. */
export function checkLogs(reports: readonly NodeReport[]): Finding[] {
  // A disk that is offline takes all of its replicas with it, and has its own finding.
  const offline = merged(
    reports
      .filter(({ directories }) => directories.every(({ state }) => state === "online"))
      .map(({ nodeId, offlineReplicas }) => onBroker(offlineReplicas, nodeId)),
  );
  const corrupt = merged(reports.map((each) => onBroker(each.corruptReplicas, each.nodeId)));
  const hanging = merged(reports.map(({ hangingTransactions }) => hangingTransactions));
  return [
    ...finding("replicas-offline", offline, {
      message: `A log is corrupt or cannot be opened: ${listed(offline)}`,
      advice:
        "The broker's log says why. If no other replica has the records, stop the broker and " +
        "run `sordini log repair DIRECTORY`.",
    }),
    ...finding("replicas-corrupt", corrupt, {
      message: `A log has corrupt records that are not repaired yet: ${listed(corrupt)}`,
      advice:
        "Start the partition's other brokers, and check the disk. If no replica has an intact " +
        "copy, stop the broker and run `sordini log repair DIRECTORY LOG`.",
    }),
    ...finding("hanging-transactions", hanging, {
      message:
        `A hanging transaction blocks read_committed consumers in ` +
        `${counted(hanging.count, "partition")}: ${listed(hanging)}`,
      advice:
        "If `sordini txn list --state ongoing` shows it, use `sordini txn abort ID`. Otherwise " +
        "its coordinator has lost it: use Kafka's `kafka-transactions.sh abort` with the topic, " +
        "partition and start offset.",
    }),
  ];
}

/** Finds the data that nodes keep in quarantine. Only a known loss makes the cluster unhealthy. */
export function checkQuarantines(samples: readonly QuarantineSample[]): Finding[] {
  const committed = samples.filter(({ kind }) => kind === "committed-records");
  const unconfirmed = samples.filter(({ kind }) => kind === "unconfirmed-records");
  const others = samples.filter((each) => !committed.includes(each) && !unconfirmed.includes(each));
  const advice =
    "`sordini quarantine list` shows the files, and `sordini log dump FILE --records` reads a " +
    "segment. Save what you need, and then free the space with `sordini quarantine delete`.";
  return [
    ...finding("committed-records-quarantined", merged(committed), {
      message: `A leader lacks committed records, which were quarantined ${sized(committed)}`,
      advice,
    }),
    ...finding("unconfirmed-records-quarantined", merged(unconfirmed), {
      message: `Records that may have been committed were quarantined ${sized(unconfirmed)}`,
      advice: `They were in flight, unless a disk lost data or an election was unclean. ${advice}`,
    }),
    ...finding("data-quarantined", merged(others), {
      message: `Logs or metadata files are in quarantine ${sized(others)}`,
      advice,
    }),
  ];
}

/** Formats `(2.3 MB): a, b and 3 more`. */
function sized(samples: readonly QuarantineSample[]): string {
  const totalBytes = samples.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  return `(${inBytes(totalBytes)}): ${listed(merged(samples))}`;
}

function onBroker(sample: Sample, nodeId: NodeId): Sample {
  return { ...sample, examples: sample.examples.map((name) => `${name} on broker ${nodeId}`) };
}

function nameOf({ path, nodeId }: Disk): string {
  return `${path} on broker ${nodeId}`;
}

function usedPercent({ totalBytes, usableBytes }: DirectoryFacts): number {
  return totalBytes === 0 ? 0 : (100 * (totalBytes - usableBytes)) / totalBytes;
}
