import { Client, credentials, Server, ServerCredentials } from "@grpc/grpc-js";
import { plaintextIdentity } from "@sordini/security";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  type Admission,
  implementation,
  openStream,
  replicationService,
} from "../../src/rpc/index.ts";
import { encodeReplicateResponse } from "../../src/rpc/data-messages.ts";

const recordSets = [Uint8Array.of(1, 2, 3), new Uint8Array(300).fill(7)];
const joined = Uint8Array.from([...(recordSets[0] ?? []), ...(recordSets[1] ?? [])]);
const push = {
  topicId: "B".repeat(22),
  partition: 5,
  leaderEpoch: 9,
  attachId: 2,
  errorCode: 0,
  highWatermark: 2 ** 40,
  logStartOffset: 1,
  tombstoneRemovalEndOffset: 3,
  cleaningTargetOffset: 4,
  cleanedByAllOffset: 5,
  diverging: { epoch: 4, endOffset: 17 },
  baseOffset: 2 ** 33,
  probeId: 2 ** 34,
  producers: { endOffset: 2 ** 33, epoch: 8, content: Buffer.of(1, 2) },
  recordSets,
};

function bytesOf(message: { length: number; copy(out: Uint8Array, at?: number): number }) {
  const out = new Uint8Array(message.length);
  message.copy(out);
  return out;
}

test("a gathered push keeps its small fields", () => {
  const bytes = bytesOf(encodeReplicateResponse({ pushes: [push] }));
  expect(replicationService.replicate.responseDeserialize(Buffer.from(bytes)).pushes[0]).toEqual({
    ...push,
    diverging: expect.objectContaining(push.diverging),
    producers: expect.objectContaining(push.producers),
    recordSets: [Buffer.from(joined)],
  });
});

const server = new Server();
let client: Client;

beforeAll(async () => {
  const handlers = implementation(
    replicationService,
    {
      replicate: (stream) => {
        stream.write({ pushes: [push] });
        stream.end();
      },
    },
    anonymously,
  );
  server.addService(replicationService, handlers);
  const port = await new Promise<number>((resolve, reject) =>
    server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, bound) =>
      error === null ? resolve(bound) : reject(error),
    ),
  );
  client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
});

afterAll(() => {
  client.close();
  server.forceShutdown();
});

// Checks the assumptions of gathered.ts about grpc-js.
test("grpc-js sends a gathered message", async () => {
  const messages = await openStream(client, replicationService.replicate).toArray();
  expect(messages).toMatchObject([{ pushes: [{ recordSets: [Buffer.from(joined)] }] }]);
});

/** Admits every call as that of an anonymous client, and runs it immediately. */
function anonymously(): Admission {
  return { identity: plaintextIdentity, schedule: (work) => work() };
}
