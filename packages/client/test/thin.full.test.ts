import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

test("importing the SDK loads no admin, queue worker or HTTP client", () => {
  const script = `
    import { registerHooks } from "node:module";
    registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
    const { Client } = await import("${new URL("../src/index.ts", import.meta.url).href}");
    new Client({ bootstrap: "unused:1", schemaRegistry: { url: "http://unused" } }).admin();`;
  const output = execFileSync(process.execPath, ["--input-type=module", "-e", script]).toString();
  expect(output).toContain("cluster-client.ts");
  expect(output.match(/src\/(admin\/|health\/|queue\/worker|registry\/(rest|http)).*/g)).toBeNull();
});
