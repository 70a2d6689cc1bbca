import { integer, oneOf } from "./config-types.ts";
import { clusterWide } from "./setting-types.ts";

// The settings of the balancer. The active controller reads them, so a value in a file belongs in
// the files of the controllers.

export const balancerSettings = {
  "sordini.balancer.mode": clusterWide("off", {
    type: oneOf(["off", "auto"]),
    doc:
      "With `auto`, the active controller fills a new broker, replaces the replicas of a dead " +
      "one, and relieves full disks. With `off`, replicas move only when an operator moves " +
      "them, drains a broker or starts a balancing run.",
  }),
  "sordini.balancer.dead.broker.timeout.ms": clusterWide("900000", {
    type: integer("long", { min: 1000 }),
    doc:
      "How long a broker must be down before the balancer copies its replicas to other brokers. " +
      "Keep it well above the time that a restart takes. It does not apply to a broker in " +
      "maintenance, and it starts again when the active controller changes.",
  }),
  "sordini.balancer.max.concurrent.moves": clusterWide("20", {
    type: integer("int", { min: 1, max: 1000 }),
    doc: "The maximum number of partitions that the balancer copies at a time, in the cluster.",
  }),
  "sordini.balancer.disk.max.percent": clusterWide("80", {
    type: integer("int", { min: 10, max: 100 }),
    doc:
      "The balancer moves replicas off a broker whose disk use is above this percentage, and " +
      "also more than ten points above the average of the cluster.",
  }),
} as const;
