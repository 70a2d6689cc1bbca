import { isFailure } from "@sordini/base";
import { isLive } from "@sordini/metadata";
import {
  type InspectedCluster,
  isDown,
  type NodeCertificates,
  type QuorumFacts,
  type RiskySettings,
} from "@sordini/model/health";
import * as v from "valibot";
import type { ClusterNodes } from "../controller/cluster-nodes.ts";
import { slowRetryMs } from "../limits.ts";
import { type PeerCallRow, peerMethod, serving } from "../ports/peer-calls.ts";
import { expiringCertificates, riskySettings } from "./read-report.ts";

type NodeReport = RiskySettings & Omit<NodeCertificates, "nodeId">;

/** The name is that of 1.0.0-rc.3, whose response has only the certificates. */
const readNodeReport = peerMethod<null, NodeReport>({
  name: "readExpiringCertificates",
  route: "direct",
  request: v.null(),
  response: v.object({ expiringCertificates, ...riskySettings }),
});

/** Returns the call with which a node, in either role, reports on its certificates and settings. */
export function nodeReportCalls(read: () => NodeReport): PeerCallRow[] {
  return [
    serving(readNodeReport, () => {
      const { expiringCertificates = [], isStandalone = false, allowsDowngrade = false } = read();
      return { expiringCertificates, isStandalone, allowsDowngrade };
    }),
  ];
}

/**
 * Reads the reports of the running voters that no live broker's report covers. It omits a voter
 * that does not respond in time, or that runs 1.0.0-rc.2 and so lacks the call.
 */
export async function readControllerReports(
  { view, callPeer }: Pick<ClusterNodes, "view" | "callPeer">,
  { voters }: QuorumFacts,
): Promise<Pick<InspectedCluster, "controllerCertificates" | "controllerSettings">> {
  const reports = voters.map(async (voter) => {
    const { nodeId } = voter;
    const broker = view.image.brokers.get(nodeId);
    if (isDown(voter) || (broker !== undefined && isLive(broker))) return [];
    const target = { nodeId, role: "controller", timeoutMs: slowRetryMs } as const;
    const report = await callPeer(readNodeReport, null, target);
    return isFailure(report) ? [] : [{ ...report, nodeId }];
  });
  const received = (await Promise.all(reports)).flat();
  return {
    controllerCertificates: received.map(({ nodeId, expiringCertificates = [] }) => ({
      nodeId,
      expiringCertificates,
    })),
    controllerSettings: received.map((report) => {
      const { expiringCertificates: _, ...settings } = report;
      return settings;
    }),
  };
}
