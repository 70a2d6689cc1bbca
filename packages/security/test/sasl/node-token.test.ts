import { expect, onTestFinished, test, vi } from "vitest";
import { nodeTokenSource } from "../../src/sasl/node-token.ts";
import { settingsOf } from "../tls/fixtures.ts";

test("a node requests a token, and keeps it while the provider is down", async () => {
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  const request = vi
    .spyOn(globalThis, "fetch")
    .mockResolvedValueOnce(Response.json({ access_token: "first", expires_in: 100 }))
    .mockImplementation(() => Promise.resolve(new Response("down", { status: 503 })));
  onTestFinished(() => void vi.restoreAllMocks());
  const token = nodeTokenSource(
    settingsOf({ "sasl.oauthbearer.token.endpoint.url": "https://provider.test/token" }),
    new Map(Object.entries({ clientId: "a", clientSecret: "b", scope: "kafka" })),
  );
  expect([await token?.(), await token?.()]).toEqual(["first", "first"]);
  expect(request).toHaveBeenCalledOnce();
  const sent = new Request("https://provider.test", request.mock.lastCall?.[1]);
  expect(sent.headers.get("authorization")).toBe(`Basic ${btoa("a:b")}`);
  expect(await sent.text()).toBe("grant_type=client_credentials&scope=kafka");
  now.mockReturnValue(60_000);
  expect(await token?.()).toBe("first");
  now.mockReturnValue(100_000);
  await expect(token?.()).rejects.toThrow("HTTP status 503");
});
