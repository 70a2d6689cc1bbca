import type { Mutant } from "../mutant.ts";

export default {
  name: "move-missed-removal-keeps-disk",
  what:
    "A broker that was down while its replica was removed never deletes the log " +
    "(KAFKA-13972).",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
    },
    faults: ["kill"],
    intervalMs: 300,
  },
  breaks: ["L11"],
  edits: [
    {
      file: "packages/broker/src/partition/log-remover.ts",
      fragment: "if (partitions.get(id) !== undefined) continue;",
      replacement: "if (partitionOf(this.#options.view.image, id) !== undefined) continue;",
    },
  ],
} satisfies Mutant;
