// Runs the shop on an existing cluster, until SIGTERM or Ctrl-C.

import { tmpdir } from "node:os";
import { join } from "node:path";
import { ConsoleSpanExporter } from "@opentelemetry/sdk-trace-node";
import { printingProviders } from "./providers.ts";
import { startShop } from "./shop.ts";
import { startTracing } from "./tracing.ts";

const { SORDINI_BOOTSTRAP = "127.0.0.1:9092", HOST = "127.0.0.1", PORT = "8000" } = process.env;

// A real service would pass an OTLP exporter.
const tracing = process.env.TRACE ? startTracing(new ConsoleSpanExporter()) : null;
const shop = await startShop({
  cluster: { bootstrap: SORDINI_BOOTSTRAP },
  providers: printingProviders,
  stateDir: process.env.STATE_DIR ?? join(tmpdir(), `shop-${PORT}`),
  listen: { host: HOST, port: Number(PORT) },
});
console.log(`The shop listens on ${shop.url}`);

for (const signal of ["SIGTERM", "SIGINT"]) process.once(signal, () => void shop.close());
// This rejects, and so ends the process, only after an error that no retry can fix.
await shop.stopped;
await tracing?.shutdown();
