import type { NodeId } from "@sordini/base";
import type { Broker, NodeQuarantine } from "@sordini/broker";
import type { Controller } from "@sordini/controller";
import type { LogReport } from "@sordini/metadata";

/** Identifies one of a node's listeners by the role that it serves. */
export type ListenerRole = "controller" | "broker";

/** Looks up the component behind a listener. The result is undefined if it is not running. */
export interface Listeners {
  controllerAt(node: NodeId): Controller | undefined;
  brokerAt(node: NodeId): Broker | undefined;
  quarantineAt(node: NodeId): NodeQuarantine | undefined;
  onLogReport?(report: LogReport): void;
}
