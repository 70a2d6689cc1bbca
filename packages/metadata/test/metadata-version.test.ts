import { Prng } from "@sordini/base";
import { afterEach, expect, test } from "vitest";
import {
  type Command,
  emptyImage,
  type Image,
  levelOfKind,
  metadataVersionRecord,
  plan,
  replay,
} from "../src/index.ts";
import { contextWith } from "./histories.ts";

// These tests simulate a future release by assigning an existing record kind to level 2.

const levels = levelOfKind as Record<string, number>;

afterEach(() => {
  levels.configSet = 1;
});

function configure(image: Image) {
  const resource = { type: "cluster", name: "" } as const;
  const command: Command = {
    kind: "alterConfigs",
    changes: [{ resource, key: "log.retention.ms", value: "7" }],
    validateOnly: false,
  };
  return plan(image, command, contextWith(new Prng(1)));
}

test("no record of a newer kind is planned before its level is finalized", () => {
  expect(configure(emptyImage)).toMatchObject({ records: [{ kind: "configSet" }] });
  levels.configSet = 2;
  expect(configure(emptyImage)).toMatchObject({
    error: "UNSUPPORTED_VERSION",
    message: expect.stringContaining("configSet needs metadata.version 2"),
  });
  const upgraded = replay(emptyImage, metadataVersionRecord(2));
  expect(configure(upgraded)).toMatchObject({ records: [{ kind: "configSet" }] });
});
