import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus } from "../small-focus.ts";

export default {
  name: "produce-overtakes-validation",
  what: "A batch is appended before an earlier one whose validation takes longer.",
  breaks: ["I24"],
  focus: logFocus(["reset"], { ...fastMachines, brokers: 1, compression: "producer", thinkMs: 20 }),
  edits: [
    {
      file: "packages/broker/src/produce/produce.ts",
      fragment: "isFirst && !(validated instanceof Promise)",
      replacement: "!(validated instanceof Promise)",
    },
  ],
} satisfies Mutant;
