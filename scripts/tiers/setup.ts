// Vitest runs this module before each test file.

import { flushCompileCache } from "node:module";
import { configureGlobal } from "fast-check";
import { beforeAll, inject } from "vitest";
import "./use-bundle.ts";

configureGlobal({ seed: inject("seed") });

// Node would write its cache only when the worker exits, which is too late for the other workers.
beforeAll(() => flushCompileCache());
