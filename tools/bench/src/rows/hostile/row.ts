import { ownSide, type Row } from "../../measuring/row.ts";

export const hostileRow: Row = {
  name: "hostile",
  title: "The most that one request can cost a broker",
  groups: [],
  metrics: {
    denied: { label: "longest stall, denied", unit: "ms", better: "lower" },
    allowed: { label: "longest stall, allowed", unit: "ms", better: "lower" },
    growthMb: { label: "most memory", unit: "MB", better: "lower" },
  },
  seconds: ({ settings }) => 10 + 900 * Math.min(1, settings.scale),
  async measure({ settings }) {
    // This loads the simulator, which the other rows do not need.
    const { measureLargestRequests } = await import("./measure.ts");
    return { [ownSide]: [await measureLargestRequests(settings.scale)] };
  },
};
