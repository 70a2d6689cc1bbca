import { AsyncLocalStorage } from "node:async_hooks";
import { type Context, type ContextManager, ROOT_CONTEXT } from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";

/** OpenTelemetry's usual context manager, but with a storage that a channel can bind to. */
export class BindableContextManager extends AsyncLocalStorageContextManager {
  readonly storage = new AsyncLocalStorage<Context>();

  override active(): Context {
    return this.storage.getStore() ?? ROOT_CONTEXT;
  }

  override readonly with: ContextManager["with"] = (context, action, ...[self, ...args]) =>
    this.storage.run(context, () => Reflect.apply(action, self, args));
}
