import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "retried-batch-overtaken",
  what: "The SDK queues a retried batch behind later batches.",
  breaks: ["I24"],
  focus: logFocus(["leader kills", "reset"], { sdks: 1, thinkMs: 20 }),
  edits: [
    {
      file: "packages/client/src/producer/partition-queue.ts",
      fragment: "this.#closed.unshift(...this.#inFlight.map(({ batch }) => batch));",
      replacement: "this.#closed.push(...this.#inFlight.map(({ batch }) => batch));",
    },
  ],
} satisfies Mutant;
