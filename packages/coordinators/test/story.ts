import { renderScript } from "./script.ts";
import { World } from "./world.ts";

/** A world in which groups begin at once. */
export function newWorld(): World {
  const world = new World();
  play(world, "settings initialRebalanceDelayMs=0");
  return world;
}

/** Runs commands as a golden script has them, and returns what the last one printed. */
export function play(world: World, ...commands: readonly string[]): string {
  let printed = "";
  renderScript(commands.join("\n\n"), (command) => (printed = world.run(command)));
  return printed;
}
