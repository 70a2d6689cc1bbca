import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "producers-expire-early-below-the-bound",
  what: "A broker uses the early expiration time although its producer state is not full.",
  breaks: ["I27", "I30"],
  focus: logFocus(["reset"], { expiresProducers: true }),
  edits: [
    {
      file: "packages/broker/src/maintenance/retention-manager.ts",
      fragment: '"producer.id.expiration.ms"',
      replacement: '"sordini.producer.id.early.expiration.ms"',
    },
  ],
} satisfies Mutant;
