// Finds the `sordini` commands that the shipped sources mention, such as in the advice of an error.

import { scan } from "../tidy/source.ts";

/**
 * Returns the commands that a file's strings and comments quote in backticks. A command may span
 * concatenated literals. Each `${...}` in it becomes the word VALUE.
 */
export function commandsIn(source: string): string[] {
  const { code } = scan(source);
  const text = source
    // A backtick that is code delimits a template literal, and does not quote a command.
    .replaceAll("`", (backtick, position: number) => (code[position] === "`" ? '"' : backtick))
    .replaceAll(/"\s*\+\s*"/g, "")
    .replaceAll(/\$\{[^}]*\}/g, "VALUE")
    .replaceAll("\\`", "`");
  return text.match(/(?<=`)sordini [^`]*(?=`)/g) ?? [];
}
