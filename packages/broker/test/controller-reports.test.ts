import { emptyImage } from "@sordini/metadata";
import * as v from "valibot";
import { expect, test } from "vitest";
import type { ClusterView } from "../src/controller/cluster-view.ts";
import { readControllerReports } from "../src/health/controller-reports.ts";
import type { CallPeer } from "../src/ports/peer-calls.ts";

test("a controller reports its certificates and its risky settings", async () => {
  const expiringCertificates = [
    { subject: "CN=n", isAuthority: false, expiresAt: "2030-01-01", hasExpired: false },
  ];
  const settings = { isStandalone: true, allowsDowngrade: false };
  const callPeer: CallPeer = async ({ name, response }) => {
    expect(name).toBe("readExpiringCertificates");
    return v.parse(response, { expiringCertificates, ...settings });
  };
  const view = { image: emptyImage } as ClusterView;
  const voters = [{ nodeId: 1, logEndOffset: 1, lastContactMs: 0, lastCaughtUpMs: 0 }];
  const quorum = { highWatermark: 1, voters, observers: [], configuredVoterCount: 1 };
  expect(await readControllerReports({ view, callPeer }, quorum)).toEqual({
    controllerCertificates: [{ nodeId: 1, expiringCertificates }],
    controllerSettings: [{ nodeId: 1, ...settings }],
  });
});
