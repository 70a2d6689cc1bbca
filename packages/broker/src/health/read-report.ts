import { quarantineKinds } from "@sordini/model";
import { type BrokerReport, pauseKinds } from "@sordini/model/health";
import * as v from "valibot";
import { integer, peerMethod, quantity } from "../peer-calls.ts";

const sample = v.looseObject({ count: quantity, examples: v.array(v.string()) });
const error = v.nullable(v.string());
const backups = v.looseObject({
  intervalMs: v.number(),
  completeAgeMs: v.nullable(v.number()),
  problemCount: quantity,
  error,
});
const objectStore = v.looseObject({
  error,
  partitionsBehind: quantity,
  bytesBehind: v.number(),
  behindMs: v.number(),
  backups: v.nullable(backups),
});
const directory = v.looseObject({
  path: v.string(),
  state: v.picklist(["online", "full", "failed"]),
  totalBytes: v.number(),
  usableBytes: v.number(),
});

/** Reads a broker's facts. The compiler demands a schema here for each field of `BrokerReport`. */
export const readReport = peerMethod<null, BrokerReport>({
  name: "readHealthReport",
  route: "direct",
  request: v.null(),
  response: v.looseObject({
    configWarnings: v.exactOptional(v.array(v.string())),
    peerRefusal: v.exactOptional(v.string()),
    wrongClocks: v.exactOptional(
      v.array(v.looseObject({ nodeId: integer, errorMs: v.nullable(v.number()) })),
    ),
    pauses: v.exactOptional(v.array(v.object({ ...sample.entries, kind: v.picklist(pauseKinds) }))),
    directories: v.array(directory),
    quarantined: v.exactOptional(
      v.array(
        v.object({ ...sample.entries, kind: v.picklist(quarantineKinds), sizeBytes: quantity }),
      ),
    ),
    offlineReplicas: sample,
    corruptReplicas: sample,
    hangingTransactions: sample,
    objectStore: v.exactOptional(v.nullable(objectStore)),
    queueCount: v.exactOptional(quantity),
    overdueSchedules: v.exactOptional(sample),
  } satisfies Record<keyof BrokerReport, v.GenericSchema>),
});
