import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { nodeTokenSource } from "../../src/sasl/node-token.ts";
import { settingsOf } from "../tls/fixtures.ts";

test("a node requests a token, and keeps it while the provider is down", async () => {
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  const requests: string[] = [];
  const provider = createServer((request, response) => {
    request.on("data", (body) => requests.push(`${request.headers.authorization} ${body}`));
    request.on("end", () => {
      if (requests.length > 1) response.writeHead(503).end("down");
      else response.end(JSON.stringify({ access_token: "first", expires_in: 100 }));
    });
  }).listen(0, "127.0.0.1");
  await once(provider, "listening");
  onTestFinished(() => void provider.close().closeAllConnections());
  const url = `http://127.0.0.1:${(provider.address() as AddressInfo).port}/token`;
  onTestFinished(() => void vi.restoreAllMocks());
  const token = nodeTokenSource(
    settingsOf({ "sasl.oauthbearer.token.endpoint.url": url }),
    new Map(Object.entries({ clientId: "a", clientSecret: "b", scope: "kafka" })),
  );
  expect([await token?.(), await token?.()]).toEqual(["first", "first"]);
  expect(requests).toEqual([`Basic ${btoa("a:b")} grant_type=client_credentials&scope=kafka`]);
  now.mockReturnValue(60_000);
  expect(await token?.()).toBe("first");
  now.mockReturnValue(100_000);
  await expect(token?.()).rejects.toThrow("HTTP status 503");
});

test("a token endpoint's oversized response is refused with the limit", async () => {
  const provider = createServer((_, response) => response.end(" ".repeat(2 << 20)));
  await once(provider.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void provider.close().closeAllConnections());
  const url = `http://127.0.0.1:${(provider.address() as AddressInfo).port}/token`;
  const token = nodeTokenSource(
    settingsOf({ "sasl.oauthbearer.token.endpoint.url": url }),
    new Map(Object.entries({ clientId: "a", clientSecret: "b" })),
  );
  await expect(token?.()).rejects.toThrow("response is too large: the limit is 1 MiB");
});
