import { formatEndpoint } from "@sordini/base";
import {
  type RegistryLeaderOperation,
  type RegistryRequest,
  type RegistryResponse,
  schemasTopic,
} from "@sordini/model/schemas";
import { type Brokers, lookupCall } from "../cluster/brokers.ts";
import { callAny, callAt } from "../cluster/calls.ts";
import { isRetriableError } from "../cluster/coordinators.ts";
import { SordiniError } from "../errors.ts";
import { silentBrokerMs } from "../limits.ts";
import type { Address } from "../runtime/address.ts";
import { Guard } from "../runtime/guard.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { RegistryCallOptions, SchemaRegistryOptions } from "../types/schema-registry.ts";
import type { OnWaiting } from "../types/waiting.ts";
import { Wait, WaitReporter } from "../wait-reporter.ts";
import { abortable, pause, retryDelayMs, within } from "../waiting.ts";
import { checkRequest } from "./requests.ts";

export interface RegistryContext {
  /** The registry to use instead of the cluster's own. */
  readonly rest: SchemaRegistryOptions | undefined;
  /** It is aborted when the client closes. */
  readonly closed: AbortSignal;
  readonly runtime: Runtime;
  readonly brokers: Brokers;
  readonly onWaiting: OnWaiting | undefined;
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
    const { runtime, onWaiting } = context;
    this.#context = context;
    // A failure while reporting a wait must not fail the call.
    const timers = new Guard(() => undefined).timers(runtime.timers);
    this.#waits = new WaitReporter({ clock: runtime.clock, timers }, onWaiting);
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
    const leftMs = () => wait.sinceMs + brokers.requestTimeoutMs - runtime.clock.monotonicMs();
    for (let attempt = 1; ; attempt++) {
      const delayMs = retryDelayMs(runtime.rng, attempt);
      try {
        if (rest !== undefined) {
          const timeoutMs = Math.max(1, Math.ceil(leftMs()));
          return await this.#sendOverRest(rest, { ...operation, timeoutMs }, signal);
        }
        const address = this.#address ?? (await abortable(this.#find(), signal));
        const timeoutMs = Math.max(1, Math.ceil(leftMs()));
        const response = await this.#send(address, { ...operation, timeoutMs }, signal);
        this.#address = address;
        return response;
      } catch (error) {
        if (!isRetriableError(error)) throw error;
        this.#address = null;
        if (leftMs() <= delayMs) throw error;
        wait.failed(error);
        runtime.log?.debug({ attempt, err: error }, "Retrying a request to the schema registry");
        onRetry?.();
        // The broker that named this address may have stale metadata.
        if (rest === undefined) brokers.rotate();
      }
      await pause(runtime, delayMs, signal);
    }
  }

  /**
   * Checking a large schema can take seconds, so a silent broker is not necessarily dead. The
   * attempt ends early only if the registry has moved to another broker.
   */
  async #send(
    address: Address,
    attempt: RegistryAttempt,
    signal: AbortSignal | undefined,
  ): Promise<unknown> {
    const { runtime, brokers } = this.#context;
    const pending = abortable(callAt(brokers, address, attempt), signal);
    const target = formatEndpoint(address);
    while (!(await within(runtime, pending, silentBrokerMs))) {
      // If the lookup fails, the request itself may still succeed.
      const current = this.#find().then(formatEndpoint, () => target);
      if ((await Promise.race([current, pending.then(() => target)])) !== target) {
        throw new SordiniError("NOT_COORDINATOR", `${target} no longer serves the schema registry`);
      }
    }
    return pending;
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
