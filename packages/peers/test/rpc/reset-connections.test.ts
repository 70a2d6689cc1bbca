import { once } from "node:events";
import { createSecureServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo, Socket } from "node:net";
import { stat } from "node:fs/promises";
import { Metadata, status } from "@grpc/grpc-js";
import { createCa, issueNodeCertificate } from "@sordini/security/certificates";
import { expect, onTestFinished, test } from "vitest";
import { openChannel } from "../../src/rpc/index.ts";

test("a call fails before its deadline if a write finds its TLS connection reset", async () => {
  const ca = await createCa();
  const host = "127.0.0.1";
  const server = createSecureServer(await issueNodeCertificate(ca, { nodeId: 1, hosts: [host] }));
  server.on("stream", (stream: ServerHttp2Stream) =>
    stream.respond({ "content-type": "application/grpc" }),
  );
  await once(server.listen(0, host), "listening");
  const accepted = once(server, "connection");
  const { port } = server.address() as AddressInfo;
  const security = { tls: { ca: ca.cert } };
  const grpcOptions = { "grpc.keepalive_time_ms": -1 };
  const client = openChannel({ host, port }, { security, grpcOptions });
  onTestFinished(() => {
    client.close();
    server.close();
  });
  const same = (bytes: Buffer): Buffer => bytes;
  const options = { deadline: Date.now() + 10_000 };
  const open = () => client.makeBidiStreamRequest("/a/b", same, same, new Metadata(), options);
  const waiting = open();
  const others = [open(), open(), open()];
  const calls = [waiting, ...others];
  await Promise.all(calls.map((call) => once(call, "metadata")));
  const failures = Promise.all(calls.map((call) => once(call, "error")));
  const [socket] = (await accepted) as [Socket];
  // After file I/O, the event loop runs the scheduled writes before it polls the sockets again.
  await stat(import.meta.dirname);

  // Each cancellation sends what is pending, before the client can read the reset.
  socket.resetAndDestroy();
  for (const call of others) {
    call.cancel();
    await new Promise((resolve) => process.nextTick(resolve));
  }
  expect((await failures)[0]).toMatchObject([{ code: status.UNAVAILABLE }]);
});
