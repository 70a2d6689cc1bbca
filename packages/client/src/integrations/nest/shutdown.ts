import type { DynamicModule } from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import { Client } from "../../index.ts";
import { SordiniServer } from "./server.ts";

class SordiniInnerHooks extends Object {}
class SordiniOuterHooks extends Object {}

/**
 * Returns two modules that stop the handlers before every other shutdown hook, and close the client
 * after every other. Nest sorts hooks by their module's `hooksPriority` and `distance`, so one
 * module goes to each end. Both have the same hooks, because the direction depends on the version.
 */
export function shutdownModules(clientToken: symbol): DynamicModule[] {
  const halfClosed = new WeakSet<Client>();
  const ends = [
    { module: SordiniInnerHooks, distance: -Infinity },
    { module: SordiniOuterHooks, distance: Infinity },
  ];
  return ends.map(({ module, distance }) => {
    const useFactory = (client: Client, modules: ModulesContainer) => {
      for (const each of modules.values()) {
        if (each.metatype === module) Object.assign(each, { distance, hooksPriority: distance });
      }
      return {
        onModuleDestroy: () => stopHandlers(client, modules),
        onApplicationShutdown: async () => {
          if (halfClosed.has(client)) await client.close();
          else halfClosed.add(client);
        },
      };
    };
    const provide = Symbol("SordiniShutdown");
    return {
      module,
      providers: [{ provide, inject: [clientToken, ModulesContainer], useFactory }],
    };
  });
}

async function stopHandlers(client: Client, modules: ModulesContainer): Promise<void> {
  // An application's test may have replaced the client with a mock.
  const stopped = client instanceof Client ? [client.stopHandlers()] : [];
  // The registry replays the application's servers at once. Older versions of Nest have none.
  modules
    .getRpcTargetRegistry?.()
    .subscribe((server) => {
      if (server instanceof SordiniServer) stopped.push(server.stopHandlers());
    })
    .unsubscribe();
  await Promise.all(stopped);
}
