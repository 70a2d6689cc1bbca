import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "move-missed-removal-keeps-disk",
  what:
    "A broker that was down while its replica was removed never deletes the log " +
    "(KAFKA-13972).",
  breaks: ["L11"],
  focus: logFocus(["kill"], {
    ...fastMachines,
    controller: { disconnectGraceMs: 10 },
    moveIntervalMs: 50,
    thinkMs: 300,
    partitions: 3,
    brokers: 4,
    minInsync: 1,
  }),
  edits: [
    {
      file: "packages/broker/src/partition/log-remover.ts",
      fragment: "if (partitions.get(id) !== undefined) continue;",
      replacement: "if (partitionOf(this.#options.view.image, id) !== undefined) continue;",
    },
  ],
} satisfies Mutant;
