/** The paths of the gRPC methods that the attacks call. */
export const methods = {
  check: "/grpc.health.v1.Health/Check",
  watch: "/grpc.health.v1.Health/Watch",
  identify: "/sordini.node.v1.NodeService/Identify",
  alterPartition: "/sordini.peer.v1.ControllerService/AlterPartition",
  reportDiskUsage: "/sordini.peer.v1.ControllerService/ReportDiskUsage",
  reportLogs: "/sordini.peer.v1.ControllerService/ReportLogs",
  replicate: "/sordini.peer.v1.ReplicationService/Replicate",
  deliver: "/sordini.peer.v1.RaftService/Deliver",
} as const;
