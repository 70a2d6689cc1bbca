import { quoted } from "@sordini/base";
import {
  grpc,
  type Handlers,
  type healthService,
  type ServerCall,
  toStatusError,
} from "../rpc/index.ts";

const { ServingStatus } = grpc.health.v1.HealthCheckResponse;

/** This service reports SERVING while all log directories are writable. It cannot be watched. */
export const storageServiceName = "sordini.storage";

/** Implements the standard gRPC health service. The service "" is the whole server. */
export class Health {
  readonly #isWritable: () => boolean;
  #serving = false;
  readonly #watchers = new Set<ServerCall<typeof healthService.watch>>();

  constructor(isWritable: () => boolean = () => true) {
    this.#isWritable = isWritable;
  }

  setServing(serving: boolean): void {
    if (serving === this.#serving) return;
    this.#serving = serving;
    for (const watcher of this.#watchers) watcher.write({ status: this.#status });
  }

  handlers(): Handlers<typeof healthService> {
    return {
      check: ({ service }) => {
        if (service === "") return { status: this.#status };
        if (service === storageServiceName) {
          return { status: this.#isWritable() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING };
        }
        const details = `Unknown service ${quoted(service)}; use the empty name for the server`;
        throw toStatusError("NOT_FOUND", details);
      },
      watch: (call) => {
        if (call.request.service !== "") {
          call.write({ status: ServingStatus.SERVICE_UNKNOWN });
          return;
        }
        call.write({ status: this.#status });
        this.#watchers.add(call);
        call.on("cancelled", () => this.#watchers.delete(call));
      },
    };
  }

  get #status() {
    return this.#serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
  }
}
