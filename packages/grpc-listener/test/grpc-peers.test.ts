import type { Command } from "@sordini/metadata";
import { adminService, toServiceError } from "@sordini/rpc";
import { describe, expect, test } from "vitest";
import { createGrpcPeers } from "../src/peers/grpc-peers.ts";
import { GrpcServer } from "../src/server.ts";
import { serving } from "./serving.ts";

const command: Command = { kind: "finalizeMetadataVersion", level: 2 };

async function ask(asked: Command) {
  const server = new GrpcServer();
  const { finalizeMetadataVersion } = adminService;
  const refusal = toServiceError({ errorCode: 41, message: "ask 3", controllerId: 3 });
  server.add(
    { finalizeMetadataVersion },
    { finalizeMetadataVersion: () => Promise.reject(refusal) },
  );
  using place = await serving(server);
  const peers = createGrpcPeers();
  try {
    return await peers.submit({ nodeId: 1, host: "127.0.0.1", port: place.port }, asked, 5_000);
  } finally {
    peers.close();
  }
}

describe("a command that is sent to a controller", () => {
  test("is answered by what the controller says", async () => {
    const redirect = { error: "NOT_CONTROLLER", message: "ask 3", controllerId: 3 };
    expect(await ask(command)).toEqual(redirect);
  });

  test("that cannot be sent is a mistake of ours, and no answer", async () => {
    const nonsense = { kind: "deleteTopics", names: [null], topicIds: [] } as unknown as Command;
    await expect(ask(nonsense)).rejects.toThrow(TypeError);
  });
});
