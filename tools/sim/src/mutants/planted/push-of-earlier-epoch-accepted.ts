import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "push-of-earlier-epoch-accepted",
  what:
    "A follower accepts late pushes from an earlier leader, and the new leader trusts the " +
    "positions that it then reports.",
  breaks: ["I20", "I17", "B30"],
  focus: logFocus(["leader isolation", "leader flapping"], { thinkMs: 20 }),
  edits: [
    {
      file: "packages/replication/src/follower.ts",
      fragment:
        "return message.leaderEpoch === follower.leaderEpoch && message.attachId === " +
        "follower.attachId;",
      replacement: "return message.attachId === follower.attachId;",
    },
    {
      file: "packages/broker/src/replicas/follower-replica.ts",
      fragment: "leaderEpoch === this.#state.leaderEpoch && attachId",
      replacement: "attachId",
    },
    {
      file: "packages/broker/src/push/receiver.ts",
      fragment: "!this.#replicas.has(replica) || !replica.isCurrent(push)",
      replacement: "!replica.isCurrent(push)",
    },
    {
      file: "packages/broker/src/push/receivers.ts",
      fragment: "if (receiver?.isEmpty !== true) return;",
      replacement: "if (receiver?.isEmpty !== null) return;",
    },
    {
      file: "packages/replication/src/push.ts",
      fragment: "if (logEnd > follower.cursor || durableEnd < follower.durableEnd) {",
      replacement: "if (durableEnd < follower.durableEnd) {",
    },
  ],
} satisfies Mutant;
