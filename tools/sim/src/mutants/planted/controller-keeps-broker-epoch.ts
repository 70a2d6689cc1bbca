import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "controller-keeps-broker-epoch",
  what: "A restarted broker gets the broker epoch of its previous process.",
  breaks: ["I18", "B33"],
  focus: logFocus(["kill", "isolate"]),
  edits: [
    {
      file: "packages/metadata/src/plan/brokers.ts",
      fragment: "if (known.incarnationId === incarnationId) {",
      replacement: "if (known.incarnationId === incarnationId || known.fenced) {",
    },
  ],
} satisfies Mutant;
