import {
  bounded,
  failure,
  type LogSink,
  quoted,
  requestTimeoutMsDefault,
  type Uuid,
} from "@sordini/base";
import { admitCommand, controllerCommandLimits, requestTimeoutMsMax } from "@sordini/broker";
import type { Controller } from "@sordini/controller";
import type { controllerService, UnaryHandler } from "../rpc/index.ts";
import { decodeCommand, encodeReply } from "../translate/forwarding.ts";
import { toAbbreviatedVoters } from "../translate/quorum.ts";
import { orThrow } from "../translate/refuse.ts";

export interface ForwardOptions {
  readonly clusterId: Uuid;
  readonly log: LogSink;
}

/**
 * Serves the Forward call. The forwarding broker has already authorized the client, so the
 * controller only validates the command before it plans it.
 */
export function forwardHandler(
  controller: Pick<Controller, "submit" | "changeVoters" | "planBalance">,
  { clusterId, log }: ForwardOptions,
): UnaryHandler<typeof controllerService.forward> {
  const limits = controllerCommandLimits();
  return async (request, origin) => {
    if (request.clusterId !== clusterId) {
      const sender = quoted(request.clusterId);
      const message = `This is cluster ${clusterId}, but the broker belongs to ${sender}`;
      orThrow(failure("INCONSISTENT_CLUSTER_ID", message));
    }
    const command = orThrow(decodeCommand(request.command));
    const timeoutMs = Math.min(request.timeoutMs || requestTimeoutMsDefault, requestTimeoutMsMax);
    const { principal = "", clientId = "", address = "" } = request.caller ?? {};
    log.debug("Received a forwarded command", {
      command: command.kind,
      principal: bounded(principal),
      clientId: bounded(clientId),
      address: bounded(address),
    });
    if ("peer" in command) {
      const voters = orThrow(await controller.changeVoters(command, timeoutMs));
      return { reply: encodeReply(toAbbreviatedVoters(voters)) };
    }
    if (command.kind === "planBalance") {
      return { reply: encodeReply(orThrow(await controller.planBalance(command))) };
    }
    const pending = { command, caller: origin.getPeer(), timeoutMs };
    const submit = () => controller.submit(command, { principal: principal || undefined });
    const reply = await admitCommand(limits, pending, submit);
    return { reply: encodeReply(orThrow(reply)) };
  };
}
