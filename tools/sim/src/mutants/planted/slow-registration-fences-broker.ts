import type { Mutant } from "../mutant.ts";
import { overloadFocus } from "../overload-focus.ts";

export default {
  name: "slow-registration-fences-broker",
  what: "A broker is fenced when it gives up waiting for an overloaded controller.",
  breaks: ["I76"],
  focus: overloadFocus,
  edits: [
    {
      file: "packages/controller/src/sessions/broker-leases.ts",
      fragment: "if (lease.suspendedMs !== null) return this.#resume(brokerId, lease.brokerEpoch);",
      replacement: "",
    },
    {
      file: "packages/controller/src/sessions/broker-leases.ts",
      fragment: "if (lease.awaitsHeartbeat || this.#isOverloaded()) return;",
      replacement: "",
    },
  ],
} satisfies Mutant;
