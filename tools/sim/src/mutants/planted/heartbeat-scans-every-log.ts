import type { Mutant } from "../mutant.ts";

export default {
  name: "heartbeat-scans-every-log",
  what: "Each heartbeat to the controller iterates over all logs of the broker.",
  focus: "many partitions",
  breaks: ["L10", "B40"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/partition-manager.ts",
      fragment: "return this.#options.logs.failedDirectoryIds;",
      replacement:
        "const { logs } = this.#options;\n    " +
        "return [...logs.all()].every(({ online }) => online) ? [] : logs.failedDirectoryIds;",
    },
  ],
} satisfies Mutant;
