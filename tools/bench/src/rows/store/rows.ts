import { setFlagsFromString } from "node:v8";
import type { Bench, Row, Samples } from "../../measuring/row.ts";
import { mebibyte } from "./fill.ts";
import { measureUploads } from "./uploads.ts";

/** Two figures that should be equal may differ by a quarter, because of noise. */
const unchanged = { better: "lower", targets: { "a quarter of the data": 1.25 } } as const;

export const storeRows: readonly Row[] = [
  {
    name: "store-uploads",
    title: "Writing with uploads to an object store",
    groups: ["store"],
    needs: ["weed"],
    metrics: { cpuSPerGb: { unit: "CPU s/GB", better: "lower", targets: { "no uploads": 1.2 } } },
    seconds: ({ settings }) => 30 + 90 * settings.scale,
    measure: (bench) => withStore(bench, measureUploads),
  },
  {
    name: "store-tiering",
    title: "A tiered partition of 1.6 GB",
    groups: ["store"],
    needs: ["weed"],
    metrics: {
      readRate: {
        label: "remote read",
        unit: "MB/s",
        better: "higher",
        targets: { "one download": 0.7, "four downloads": 0.7 },
      },
      liveMb: { ...unchanged, label: "leader's live memory", unit: "MB" },
      peakMb: { ...unchanged, label: "leader's peak memory", unit: "MB" },
      moveMs: { ...unchanged, label: "move", unit: "ms" },
    },
    seconds: ({ settings }) => 40 + 120 * settings.scale,
    // The S3 client takes long to load, and the other rows do not need it.
    measure: async (bench) => withStore(bench, (await import("./tiering.ts")).measureTiering),
  },
];

async function withStore(
  { settings }: Bench,
  measure: (url: string, bytes: number) => Promise<Samples>,
): Promise<Samples> {
  // Servers have this flag too. Without it, Node collects garbage too often with many Buffers.
  setFlagsFromString("--external-memory-accounted-in-global-limit");
  const { startSeaweedForCommand } = await import("@sordini/toolkit/seaweedfs");
  await using seaweed = await startSeaweedForCommand();
  // With less than 64 MiB, the local tail would hold all of a tiered partition.
  const bytes = Math.max(64, Math.ceil(384 * settings.scale)) * mebibyte;
  return await measure(seaweed.urlOf("bench"), bytes);
}
