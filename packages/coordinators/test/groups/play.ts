import { renderScript } from "../script.ts";
import { World } from "./world.ts";

/** Creates a world without an initial rebalance delay. */
export function newWorld(): World {
  const world = new World();
  play(world, "settings initialRebalanceDelayMs=0");
  return world;
}

/** Runs golden-script commands and returns the output of the last one. */
export function play(world: World, ...commands: readonly string[]): string {
  let printed = "";
  renderScript(commands.join("\n\n"), (command) => (printed = world.run(command)));
  return printed;
}
