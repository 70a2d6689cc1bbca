import { expect, test } from "vitest";
import { parseServerCommand } from "../src/server-process.ts";

test.each([
  "node --max-semi-space-size=16 /opt/sordini/lib/server.js --config a --override b=c",
  "node /usr/local/bin/sordini server --override=b=c --config=a",
  "node --max-semi-space-size=16 lib/sordini.js kafka server-start a --override b=c",
  "node sordini kafka server-start --override b=c a",
])("finds the settings of `%s`", (line) => {
  expect(parseServerCommand(line.split(" "))).toEqual({ configFile: "a", overrides: ["b=c"] });
});

test.each([
  "node /usr/local/bin/sordini health --config a",
  "node /usr/local/bin/sordini kafka storage format --config a",
  "node server.js",
  "node server.js --broker-index=1",
  "node",
])("`%s` is not a server", (line) => {
  expect(parseServerCommand(line.split(" "))).toBeNull();
});

test("reads --brokers from the command line", () => {
  const line = "node sordini server --brokers 2 --config a".split(" ");
  expect(parseServerCommand(line)?.overrides).toEqual(["sordini.broker.count=2"]);
});
