import { describe, inject, test } from "vitest";
import { programs } from "./programs.ts";
import { SlowWorld, type WorldOptions } from "./world.ts";

const worlds: Record<string, Omit<WorldOptions, "seed">> = {
  "slow responses": { delays: true },
  "a blocked event loop": { blocks: true },
  freezes: { freezes: true },
  "retriable errors": { errors: true },
  "slow responses, blocks and errors": { delays: true, blocks: true, errors: true },
  "all of those on Kafka 3": { delays: true, blocks: true, errors: true, looksLikeKafka3: true },
};

// The nightly tier runs ten fresh seeds.
for (let run = 0; run < inject("runsFactor"); run++) {
  const seed = inject("seed") + run;
  describe.each(Object.entries(worlds))(`with %s (seed ${seed})`, (_, conditions) => {
    // Kafka 3 has no share groups.
    const possible = Object.entries(programs).filter(
      ([name]) => !conditions.looksLikeKafka3 || !name.startsWith("workers"),
    );
    test.each(possible)("%s", (_name, program) => SlowWorld.run({ ...conditions, seed }, program));
  });
}
