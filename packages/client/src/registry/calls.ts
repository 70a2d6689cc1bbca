import {
  type RegistryLeaderOperation,
  type RegistryRequest,
  type RegistryResponse,
  schemasTopic,
} from "@sordini/model/schemas";
import { retryCall } from "../backoff.ts";
import { type Brokers, lookupCall } from "../cluster/brokers.ts";
import { callAny, callAt } from "../cluster/calls.ts";
import { isRetriableError, locateInTime } from "../cluster/coordinators.ts";
import { unlessReplaced } from "../cluster/replacement.ts";
import type { SordiniError } from "../errors.ts";
import type { Address } from "../runtime/address.ts";
import { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { RegistryCallOptions, SchemaRegistryOptions } from "../types/schema-registry.ts";
import { Wait, WaitReporter } from "../wait-reporter.ts";
import { abortable } from "../waiting.ts";
import { checkRequest } from "./requests.ts";

export interface RegistryContext {
  /** The registry to use instead of the cluster's own. */
  readonly rest: SchemaRegistryOptions | undefined;
  /** It is aborted when the client closes. */
  readonly closed: AbortSignal;
  readonly runtime: Runtime;
  readonly brokers: Brokers;
}

interface CallOptions extends RegistryCallOptions {
  /** Called before each retry. The failed attempt may have taken effect. */
  readonly onRetry?: () => void;
}

/** One attempt to run an operation. */
interface RegistryAttempt {
  readonly name: RegistryLeaderOperation;
  readonly request: RegistryRequest<RegistryLeaderOperation>;
  readonly timeoutMs: number;
}

type Operation = Omit<RegistryAttempt, "timeoutMs">;

/** Sends requests to the broker that serves the schema registry, and follows it when it moves. */
export class RegistryCalls {
  readonly #context: RegistryContext;
  readonly #waits: WaitReporter;
  /** The broker that responded to the last request, or null if the last attempt failed. */
  #address: Address | null = null;
  /** The lookup in flight. Concurrent calls share it. */
  #lookup: Promise<Address> | null = null;

  constructor(context: RegistryContext) {
    const { runtime } = context;
    this.#context = context;
    // A failure while reporting a wait must not fail the call.
    const timers = new Guard(() => undefined).timers(runtime.timers);
    this.#waits = new WaitReporter({ ...runtime, timers });
  }

  /**
   * Runs one operation. Rejects with a non-retriable error immediately, and with the last retriable
   * error after the client's request timeout.
   */
  async call<Name extends RegistryLeaderOperation>(
    name: Name,
    request: RegistryRequest<Name>,
    options: CallOptions,
  ): Promise<RegistryResponse<Name>> {
    options.signal?.throwIfAborted();
    checkRequest(request);
    const wait = new Wait(this.#context.runtime.clock);
    wait.targets = [{ topic: schemasTopic, partition: null }];
    const response = this.#sendWithRetries({ name, request }, wait, options);
    return (await this.#waits.during(wait, response)) as RegistryResponse<Name>;
  }

  async #sendWithRetries(
    operation: Operation,
    wait: Wait,
    { signal, onRetry }: CallOptions,
  ): Promise<unknown> {
    const { runtime, brokers, rest } = this.#context;
    const policy = {
      timeoutMs: brokers.requestTimeoutMs,
      onRetry(error: SordiniError, attempt: number): void {
        wait.failed(error);
        runtime.log?.debug({ attempt, err: error }, "Retrying a request to the schema registry");
        onRetry?.();
        // The broker that named this address may have stale metadata.
        if (rest === undefined) brokers.rotate();
      },
    };
    const locate = () => abortable(this.#find(), signal);
    return retryCall({ runtime, signal }, policy, async (deadline) => {
      const attempt = () => ({ ...operation, timeoutMs: brokers.attemptTimeoutMs(deadline) });
      if (rest !== undefined) return this.#sendOverRest(rest, attempt(), signal);
      const address = this.#address ?? (await locateInTime(brokers, locate(), deadline));
      try {
        const pending = abortable(callAt(brokers, address, attempt()), signal);
        const response = await unlessReplaced(brokers, { address, locate }, pending);
        this.#address = address;
        return response;
      } catch (error) {
        if (isRetriableError(error)) this.#address = null;
        throw error;
      }
    });
  }

  async #sendOverRest(
    rest: SchemaRegistryOptions,
    { timeoutMs, ...operation }: RegistryAttempt,
    given: AbortSignal | undefined,
  ): Promise<unknown> {
    const { runOverRest } = await import("./rest.ts");
    const { closed } = this.#context;
    const signal = given === undefined ? closed : AbortSignal.any([closed, given]);
    return runOverRest(rest, operation, { timeoutMs, signal });
  }

  #find(): Promise<Address> {
    const call = { name: "findSchemaRegistry", request: {} } as const;
    this.#lookup ??= callAny(this.#context, call, lookupCall).finally(() => (this.#lookup = null));
    return this.#lookup;
  }
}
