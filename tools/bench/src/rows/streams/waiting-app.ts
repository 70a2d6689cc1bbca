// An application that sets a timeout of a day for each record's key, or none.

import { Client, string } from "@sordini/client";
import { topology } from "@sordini/streams";

const [bootstrap, name, stateDir, sets] = process.argv.slice(2) as [string, string, string, string];

const waiter = topology(name, ({ stream }) => {
  stream({ name: "orders", key: string, value: string }).process("waits", {
    onRecord(_order, context) {
      if (sets === "true") context.setTimeout("payment", 86_400_000);
    },
    onTimeout() {
      throw new Error("A timeout has fired early");
    },
  });
});

// The pipe also closes if the benchmark dies, so this process cannot outlive it.
process.stdin.on("end", () => process.exit()).resume();

await waiter.start(new Client({ bootstrap }), { stateDir });
