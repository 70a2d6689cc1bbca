import { quarantineKinds } from "@sordini/model";
import { type BrokerReport, pauseKinds } from "@sordini/model/health";
import * as v from "valibot";
import { integer, peerMethod, quantity } from "../ports/peer-calls.ts";

const sample = v.looseObject({ count: quantity, examples: v.array(v.string()) });
const directory = v.looseObject({
  path: v.string(),
  state: v.picklist(["online", "full", "failed"]),
  totalBytes: v.number(),
  usableBytes: v.number(),
  reservedBytes: v.exactOptional(v.number()),
});

export const expiringCertificates = v.array(
  v.object({
    subject: v.string(),
    isAuthority: v.boolean(),
    expiresAt: v.string(),
    hasExpired: v.boolean(),
  }),
);

/** The compiler demands a schema for each field that is not in the `healthSchemas` of a feature. */
const fields = {
  isStandalone: v.exactOptional(v.boolean()),
  allowsDowngrade: v.exactOptional(v.boolean()),
  configWarnings: v.exactOptional(v.array(v.string())),
  peerRefusal: v.exactOptional(v.string()),
  expiringCertificates: v.exactOptional(expiringCertificates),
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
  queueCount: v.exactOptional(quantity),
  overdueSchedules: v.exactOptional(sample),
} satisfies Record<Exclude<keyof BrokerReport, "objectStore" | "responderId">, v.GenericSchema>;

/** Returns the method that reads a broker's facts, including the fields that features add. */
export function readReport(ofFeatures: v.ObjectEntries = {}) {
  return peerMethod<null, BrokerReport>({
    name: "readHealthReport",
    route: "direct",
    request: v.null(),
    response: v.looseObject({ ...ofFeatures, ...fields }),
  });
}
