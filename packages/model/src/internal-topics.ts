/** Whether the console and the command line hide a topic unless the user asks for it. */
export function isInternalTopic(name: string): boolean {
  return name.startsWith("__") || name === "_schemas";
}
