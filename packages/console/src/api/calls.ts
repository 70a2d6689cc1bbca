import { Budget } from "@sordini/base";
import type { CallContext, HttpUser, SharedResource } from "./endpoint.ts";
import { EndpointError } from "./failures.ts";

/** One running query, change or stream. */
export interface Call {
  readonly context: CallContext;
  /** Tells the handler to stop. The reason becomes the call's failure. */
  readonly abort: (reason: EndpointError) => void;
  /** Frees the call's slot. Call it once, when the handler has really stopped. */
  readonly finish: () => void;
}

/** How many calls may run at once, in total and for one `HttpUser.owner`. */
export const callLimits = {
  requests: { total: 128, perClient: 32 },
  streams: { total: 32, perClient: 8 },
} as const;

/** Bounds the running calls, and owns everything that they hold. */
export class Calls {
  readonly #node: CallContext["node"];
  readonly #history: CallContext["history"] | undefined;
  readonly #budgets = {
    requests: new Budget(callLimits.requests),
    streams: new Budget(callLimits.streams),
  };
  readonly #running = new Set<Call>();
  readonly #resources = new Map<SharedResource<unknown>, unknown>();
  #isClosed = false;

  constructor(node: CallContext["node"], history?: CallContext["history"]) {
    this.#history = history;
    this.#node = node;
  }

  /** Throws an `EndpointError` if too many calls are running, or if the console has closed. */
  start(user: HttpUser, kind: keyof typeof callLimits): Call {
    if (this.#isClosed) throw stopping();
    const { owner } = user;
    const budget = this.#budgets[kind];
    // `hasCapacity` admits every user's first call, so the total is checked separately.
    if (!budget.hasCapacity(owner) || budget.used >= budget.total) {
      const message = `This node is serving too many console ${kind}. Close some tabs, or retry.`;
      throw new EndpointError(message, { status: 429, code: "THROTTLING_QUOTA_EXCEEDED" });
    }
    const controller = new AbortController();
    const call: Call = {
      context: this.#contextOf(user, controller.signal),
      abort: (reason) => controller.abort(reason),
      finish: () => {
        controller.abort(new EndpointError("The call has ended."));
        this.#running.delete(call);
        budget.release(owner, 1);
      },
    };
    budget.acquire(owner, 1);
    this.#running.add(call);
    return call;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const call of this.#running) call.abort(stopping());
    const resources = [...this.#resources];
    this.#resources.clear();
    await Promise.all(resources.map(async ([resource, instance]) => resource.close?.(instance)));
  }

  #contextOf({ owner, client }: HttpUser, signal: AbortSignal): CallContext {
    const admin = client.admin();
    return {
      owner,
      client,
      admin,
      signal,
      node: this.#node,
      history: this.#history ?? admin,
      use: (each) => this.#use(each),
    };
  }

  #use<T>(resource: SharedResource<T>): T {
    if (this.#isClosed) throw stopping();
    if (!this.#resources.has(resource)) this.#resources.set(resource, resource.open());
    return this.#resources.get(resource) as T;
  }
}

function stopping(): EndpointError {
  const details = { status: 503, code: "BROKER_NOT_AVAILABLE" };
  return new EndpointError("The node is shutting down.", details);
}
