import { abbreviateDirectoryId } from "@sordini/base";
import { apis } from "@sordini/wire";
import { denialOf } from "../translate/denials.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { checkClusterId } from "../translate/brokers.ts";
import { withTimeout } from "../translate/timeouts.ts";
import { handler } from "./handler.ts";
import { toVotersResponse } from "../translate/voters.ts";

/**
 * AddRaftVoter v0-1 promotes a running, caught-up controller to a voter (KIP-853). It always
 * responds after the commit, even if the client asks for an earlier response.
 *
 * The log records the endpoint that the controller itself advertises. The request's listeners must
 * include that endpoint, so that a mistaken address is refused instead of silently replaced.
 */
export const addRaftVoter = handler({
  api: apis.addRaftVoter,
  versions: [0, 1],
  operations: ["changeQuorum"],
  async handle(request, context) {
    const { broker } = context;
    const { clusterId, voterId: nodeId, voterDirectoryId, listeners, timeoutMs } = request;
    const refused = checkClusterId(broker, clusterId);
    if (refused !== null) return outcomeOf(denialOf(context, "alter") ?? refused);
    // Kafka's tool sends the directory id from meta.properties, but the Raft log has an id of its
    // own. So the node id and the listeners identify the controller whenever there are listeners.
    const directoryId = listeners.length > 0 ? "" : abbreviateDirectoryId(voterDirectoryId);
    const change = {
      kind: "addVoter",
      peer: { nodeId, directoryId: request.directoryIdPrefix ?? directoryId },
      expectedEndpoints: listeners.map(({ host, port }) => ({ host, port })),
    } as const;
    return toVotersResponse(await broker.changeQuorum(change, withTimeout(context, timeoutMs)));
  },
});
