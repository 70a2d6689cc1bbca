import { randomBytes } from "node:crypto";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import type { Context } from "./context.ts";
import { Exit, UserError } from "./errors.ts";

// A password is never an argument, because the shell's history and `ps` would show it.

/** Returns 192 random bits as text that needs no quoting in a shell or a properties file. */
export function generatePassword(): string {
  return randomBytes(24).toString("hex");
}

/** Reads all of stdin, without the final line break. */
export async function readPassword({ stdin }: Pick<Context, "stdin">): Promise<string> {
  const password = (await text(stdin)).replace(/\r?\n$/, "");
  if (password !== "" && !password.includes("\n")) return password;
  throw new UserError("--password-stdin expects one line with the password on stdin");
}

/** Prompts twice on the terminal, without showing what is typed. */
export async function promptForPassword({
  stdin,
  stderr,
}: Pick<Context, "stdin" | "stderr">): Promise<string> {
  if (stdin.isTTY !== true) {
    throw new UserError("stdin is not a terminal. Use --password-stdin or --generate.");
  }
  // In terminal mode, readline turns off the terminal's echo, and has no output for its own.
  const reader = createInterface({ input: stdin, terminal: true, historySize: 0 });
  const lines = reader[Symbol.asyncIterator]();
  const prompt = async (label: string): Promise<string> => {
    stderr.write(label);
    const line = await lines.next();
    stderr.write("\n");
    if (line.done === true) throw new Exit(130); // The user pressed Ctrl-C or Ctrl-D.
    return line.value;
  };
  try {
    const password = await prompt("New password: ");
    if (password === "") throw new UserError("the password must not be empty");
    if ((await prompt("Repeat the password: ")) === password) return password;
    throw new UserError("the passwords do not match, so nothing was changed");
  } finally {
    reader.close();
  }
}
