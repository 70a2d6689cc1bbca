// Each instance process preloads this module, so that it ends when the run does, however that ends.

process.once("disconnect", () => process.exit(1));
process.channel?.unref();
