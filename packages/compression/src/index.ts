export { inlineDecompressedBytesMax, zstdFramesMin } from "./limits.ts";
export { nodeCompression, zlibError, zlibOutputOptions } from "./node-compression.ts";
export { ThreadedInspector } from "./threaded-inspector.ts";
export { hasFewZstdFrames, zstdFrames } from "./zstd.ts";
