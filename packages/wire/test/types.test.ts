import type { Uuid } from "@sordini/base";
import { describe, expectTypeOf, test } from "vitest";
import type { apis, RequestOf, ResponseOf } from "../src/index.ts";

type FetchRequest = RequestOf<typeof apis.fetch>;
type FetchResponse = ResponseOf<typeof apis.fetch>;
type MetadataRequest = RequestOf<typeof apis.metadata>;

describe("the types of messages follow from their schemas", () => {
  test("a request has every field, regardless of its version", () => {
    type Topic = FetchRequest["topics"][number];
    expectTypeOf<Topic["partitions"][number]["fetchOffset"]>().toEqualTypeOf<number>();
    expectTypeOf<Topic["topicId"]>().toEqualTypeOf<Uuid>();
    expectTypeOf<FetchRequest["clusterId"]>().toEqualTypeOf<string | null>();
    expectTypeOf<FetchRequest["replicaState"]["replicaEpoch"]>().toEqualTypeOf<number>();
    expectTypeOf<MetadataRequest["topics"]>().toEqualTypeOf<
      readonly { readonly topicId: Uuid; readonly name: string | null }[] | null
    >();
  });

  test("a response may omit only the fields that have a default", () => {
    type Partition = FetchResponse["responses"][number]["partitions"][number];
    const partition = {
      partitionIndex: 0,
      errorCode: 0,
      highWatermark: 5,
      abortedTransactions: null,
      records: null,
    };
    expectTypeOf(partition).toExtend<Partition>();
    expectTypeOf({ ...partition, currentLeader: { leaderId: 1 } }).toExtend<Partition>();
    expectTypeOf({ ...partition, errorCode: "NONE" }).not.toExtend<Partition>();
    expectTypeOf<Omit<typeof partition, "highWatermark">>().not.toExtend<Partition>();
    expectTypeOf<{ responses: [] }>().toExtend<FetchResponse>();
  });
});
