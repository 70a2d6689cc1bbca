import { json, string } from "@sordini/client";
import { topology } from "../../src/index.ts";

/** An app that counts words behind a repartition, and writes every count. */
export function wordCount(name: string) {
  const words = { name: `${name}-in`, value: string } as const;
  const counts = { name: `${name}-out`, key: string, value: json<number>() } as const;
  const app = topology(name, ({ stream }) => {
    const table = stream(words)
      .keyBy("by-word", (word) => word)
      .count("counts");
    table.changes().to(counts);
    return { counts: table };
  });
  return { app, words, counts };
}
