import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "acks-one-answered-when-written",
  what: "A leader acknowledges acks=1 once it has written the records, as Kafka does.",
  breaks: ["I152"],
  focus: logFocus(["reset"], { kafkaRounds: 10 }),
  edits: [
    {
      file: "packages/broker/src/replicas/leader-replica.ts",
      fragment: '? "synced" : "written";',
      replacement: '? "written" : "written";',
    },
  ],
} satisfies Mutant;
