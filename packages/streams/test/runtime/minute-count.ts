import { string } from "@sordini/client";
import { topology, tumbling } from "../../src/index.ts";

/** Returns an app that counts sales by the minute, and names no topic for late records. */
export function minuteCount(name: string) {
  const sales = { name: `sales-of-${name}`, key: string, value: string } as const;
  const late = { ...sales, name: `${name}-streams-late` } as const;
  const app = topology(name, ({ stream }) => {
    stream(sales)
      .window(tumbling({ sizeMs: 60_000, graceMs: 0 }))
      .count("minutes");
  });
  const startMs = Date.now() - 3_600_000;
  const saleAt = (minute: number, value: string) => {
    return { key: "oslo", value, timestampMs: startMs + minute * 60_000 };
  };
  return { app, sales, late, saleAt };
}
