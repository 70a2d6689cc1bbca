import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import type { Socket } from "node:net";
import { disabledAudit } from "@sordini/model";
import type { BrokerApi } from "@sordini/broker";
import { Health } from "@sordini/peers";
import { healthService } from "@sordini/peers/rpc";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { pendingConnectionBytesMax } from "../../src/connections/limits.ts";
import { createListenerContext } from "../../src/connections/listener-context.ts";
import { ListenerTls } from "../../src/connections/listener-tls.ts";
import { type Audience, closeListeners, openListeners } from "../../src/listen.ts";
import { silentLog } from "./admissions.ts";
import { closed, nextReply, TlsListener } from "./tls-listener.ts";

const ignore = (): void => undefined;

/** Opens a real listener, whose broker can only answer ApiVersions. */
async function openListener(
  protocol: string,
  audience: Audience,
  hasClusterAction?: () => boolean,
) {
  const files = new TlsListener();
  const config = files.configOf({
    "listener.security.protocol.map": `CLIENT:${protocol},CONTROLLER:SSL`,
    "sasl.enabled.mechanisms": "PLAIN",
    "sasl.jaas.config":
      'org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="secret";',
  });
  const log = { ...silentLog, warn: vi.fn() };
  const tls = await ListenerTls.open(config, log);
  const policy = { principals: new Set<string>(), acceptsPlaintext: false, hasClusterAction };
  const nodes = { channelTo: () => ({}), policyOf: () => policy };
  const context = createListenerContext(config, { log, audit: disabledAudit, tls, nodes });
  await context.sasl.prepareBrokerListeners("AAAAAAAAAAAAAAAAAAAAAQ");
  const opened = await openListeners(
    config.brokerListeners.map((listener) => ({ ...listener, port: 0 })),
    { listenerContext: context, audienceOf: () => audience },
  );
  const describeCluster = async () => ({
    metadataVersion: 1,
    transactionVersion: 0,
    metadataOffset: 0,
  });
  const broker = { canAccept: () => true, describeCluster, metadata: { isEmpty: false } };
  for (const { server, kafka, port } of opened) {
    server.add(healthService, new Health().handlers());
    kafka?.open(broker as unknown as BrokerApi);
    files.port = port;
  }
  const { received, unread } = context.budgets;
  const charges = [vi.spyOn(received, "acquire"), vi.spyOn(unread, "acquire")];
  onTestFinished(() => {
    for (const each of charges) each.mockRestore();
    closeListeners(opened);
    tls.close();
  });
  const expectClosedAtLimit = async (): Promise<void> => {
    const reason = `Its input took more than ${pendingConnectionBytesMax} bytes`;
    await expect
      .poll(() => JSON.stringify(log.warn.mock.calls), { timeout: 9_000 })
      .toContain(reason);
    for (const each of charges) expect(each).not.toHaveBeenCalled();
    expect([context.pending.count, context.clients.count, context.peers.count]).toEqual([0, 0, 0]);
  };
  const socket = files.connect();
  await once(socket, "secureConnect");
  return { context, socket, expectClosedAtLimit };
}

describe.each([
  ["SASL_SSL", "clients"],
  ["SSL", "peers"],
] as const)("HTTP/2 without credentials on a %s listener for %s", (protocol, audience) => {
  test("frames that the server ignores count against the limit", async () => {
    const { socket, expectClosedAtLimit } = await openListener(protocol, audience);
    socket.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0");
    const unknownFrame = Buffer.concat([Buffer.from("004000fa", "hex")], 9 + 0x4000);
    for (let count = 0; count < 17; count++) socket.write(unknownFrame);
    await closed(socket);
    await expectClosedAtLimit();
  });

  test.each([
    ["open calls", 20, 1],
    ["empty messages", 1, 1_000],
  ])("%s count as much as their memory", async (_, callCount, messageCount) => {
    const { socket, expectClosedAtLimit } = await openListener(protocol, audience);
    const session = connectHttp2("http://localhost", { createConnection: () => socket });
    session.on("error", ignore);
    const headers = {
      ":method": "POST",
      ":path": healthService.watch.path,
      "content-type": "application/grpc",
    };
    for (let count = 0; count < callCount; count++) {
      session
        .request(headers)
        .on("error", ignore)
        .end(Buffer.alloc(5 * messageCount));
    }
    await expectClosedAtLimit();
  });
});

test.each([
  [false, [1, 0]],
  [true, [0, 1]],
])(
  "ClusterAction (%s) decides whether an anonymous peer is admitted",
  async (isAllowed, counts) => {
    const hasClusterAction = vi.fn(() => isAllowed);
    const { context } = await openListener("SSL", "peers", hasClusterAction);
    await expect.poll(() => hasClusterAction).toHaveBeenCalled();
    expect([context.pending.count, context.peers.count]).toEqual(counts);
  },
);

describe("Kafka's protocol", () => {
  const incompleteRequest = Buffer.concat([Buffer.from("00100000", "hex")], 512 << 10);

  test.each([
    ["a large request", incompleteRequest],
    ["a flood of ApiVersions", Buffer.from("0000000a00120000000000000000".repeat(100), "hex")],
  ])("S5: %s before a login closes the connection", async (_, bytes) => {
    const { socket, expectClosedAtLimit } = await openListener("SASL_SSL", "clients");
    socket.write(bytes);
    await closed(socket);
    await expectClosedAtLimit();
  });

  test("a login moves the connection to the quota and the budgets of clients", async () => {
    const { socket, context } = await openListener("SASL_SSL", "clients");
    await exchange(socket, "\0\x11\0\0\0\0\0\0\0\0\0\x05PLAIN"); // This is SaslHandshake v0.
    expect([context.pending.count, context.clients.count]).toEqual([1, 0]);
    await exchange(socket, "\0alice\0secret");
    expect([context.pending.count, context.clients.count]).toEqual([0, 1]);
    socket.write(incompleteRequest);
    await expect
      .poll(() => context.budgets.received.used)
      .toBeGreaterThan(pendingConnectionBytesMax);
  });
});

async function exchange(socket: Socket, request: string): Promise<void> {
  socket.write(Buffer.concat([Buffer.of(0, 0, 0, request.length), Buffer.from(request)]));
  expect(await nextReply(socket)).not.toBeNull();
}
