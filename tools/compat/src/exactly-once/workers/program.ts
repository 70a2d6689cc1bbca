// Code that the TypeScript worker programs share. See ../workers.ts for their arguments.

export const [bootstrap = "", transactionalId = ""] = process.argv.slice(2);

// A worker must not outlive the run.
process.stdin.on("end", () => process.exit(0)).resume();
