import { cli } from "@sordini/base/commands";
import type { StopObstacle } from "@sordini/client";
import { useQuery } from "../../client/hooks.ts";
import { CodeBlock, Notice, QueryView } from "../../components/index.ts";

/** Says whether a broker or a controller can be stopped now, and otherwise what would break. */
export function StopCheck({ nodeId, isDown }: { nodeId: number; isDown: boolean }) {
  const query = useQuery("cluster.checkStop", { nodeId }, { refreshMs: 3000 });
  return (
    <QueryView query={query}>
      {({ canStop, obstacles }) => (
        <>
          {isDown && <Notice>Node {nodeId} is not in service. Start it, or wait for it.</Notice>}
          {/* An old approval is dangerous, so it disappears when a check fails. */}
          {canStop && !isDown && query.error === null && (
            <Notice tone="success">
              <strong>Node {nodeId} can stop now.</strong> No partition would go offline or below
              its minimum of in-sync replicas, and the quorum would keep its majority. Stop only one
              node at a time.
            </Notice>
          )}
          {!canStop && (
            <Notice tone="warning">
              <strong>Node {nodeId} cannot stop now.</strong>
              {obstacles.map((obstacle) => (
                <Obstacle key={obstacle.message} obstacle={obstacle} />
              ))}
            </Notice>
          )}
          <CodeBlock label="check command" text={cli("broker can-stop", [nodeId])} />
        </>
      )}
    </QueryView>
  );
}

function Obstacle({ obstacle: { message, unavoidable } }: { obstacle: StopObstacle }) {
  return (
    <p>
      {message}
      {unavoidable && <span class="muted"> (Waiting will not help.)</span>}
    </p>
  );
}
