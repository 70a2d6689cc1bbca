// Parses Java's login configuration syntax (JAAS), in which Kafka's passwords are written.

/** One login module, such as `...PlainLoginModule required user_alice="secret";`. */
export interface JaasEntry {
  /** The name of the module's Java class. */
  readonly module: string;
  readonly options: ReadonlyMap<string, string>;
}

/** The text is not valid JAAS. The message has a position but never quotes a password. */
export class JaasSyntaxError extends Error {
  override readonly name = "JaasSyntaxError";
}

/** Parses the value of `sasl.jaas.config`. Throws JaasSyntaxError. */
export function parseJaasEntries(text: string): JaasEntry[] {
  const tokens = new Tokens(text);
  const entries: JaasEntry[] = [];
  while (!tokens.isAtEnd) entries.push(readEntry(tokens));
  return entries;
}

/** Parses a file of sections such as `KafkaServer { ... };`. Throws JaasSyntaxError. */
export function parseJaasFile(text: string): Map<string, JaasEntry[]> {
  const tokens = new Tokens(text);
  const sections = new Map<string, JaasEntry[]>();
  while (!tokens.isAtEnd) {
    const name = tokens.text("the name of a section");
    if (sections.has(name)) throw tokens.syntaxError("a section name that has not been used yet");
    tokens.expect("{");
    const entries: JaasEntry[] = [];
    while (!tokens.skip("}")) entries.push(readEntry(tokens));
    tokens.expect(";");
    sections.set(name, entries);
  }
  return sections;
}

const controlFlag = /^(required|requisite|sufficient|optional)$/i;

function readEntry(tokens: Tokens): JaasEntry {
  const module = tokens.text("the class name of a login module");
  const flag = 'a control flag such as "required"';
  if (!controlFlag.test(tokens.text(flag))) throw tokens.syntaxError(flag);
  const options = new Map<string, string>();
  while (!tokens.skip(";")) {
    const name = tokens.text('an option or ";"');
    tokens.expect("=");
    options.set(name, tokens.text("a value in quotes"));
  }
  return { module, options };
}

const blankOrComment = /\s+|\/\/.*|\/\*[^]*?\*\//y;
const wordOrString = /([^\s{};="'/]+)|"((?:[^"\\\n]|\\.)*)"|'((?:[^'\\\n]|\\.)*)'/y;

class Tokens {
  readonly #text: string;
  #position = 0;

  constructor(text: string) {
    this.#text = text;
  }

  get isAtEnd(): boolean {
    this.#skipBlanks();
    return this.#position === this.#text.length;
  }

  /** Consumes `symbol` if it is next, and returns whether it was. */
  skip(symbol: string): boolean {
    this.#skipBlanks();
    if (this.#text[this.#position] !== symbol) return false;
    this.#position += 1;
    return true;
  }

  expect(symbol: string): void {
    if (!this.skip(symbol)) throw this.syntaxError(`"${symbol}"`);
  }

  /** Consumes a word or a quoted string. `expected` describes it for the error. */
  text(expected: string): string {
    this.#skipBlanks();
    const match = this.#consume(wordOrString);
    if (match === null) throw this.syntaxError(expected);
    const [, word, doubleQuoted, singleQuoted = ""] = match;
    return word ?? unescape(doubleQuoted ?? singleQuoted);
  }

  syntaxError(expected: string): JaasSyntaxError {
    const before = this.#text.slice(0, this.#position);
    const line = before.split("\n").length;
    const column = before.length - before.lastIndexOf("\n");
    return new JaasSyntaxError(`expected ${expected} at line ${line}, column ${column}`);
  }

  #skipBlanks(): void {
    while (this.#consume(blankOrComment) !== null);
  }

  #consume(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#position;
    const match = pattern.exec(this.#text);
    if (match !== null) this.#position = pattern.lastIndex;
    return match;
  }
}

const controlCharacters: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

/** Resolves the escape sequences of Java's StreamTokenizer. */
function unescape(text: string): string {
  return text.replace(/\\([0-3][0-7]{2}|[0-7]{1,2}|.)/g, (_, escaped: string) => {
    if (/^[0-7]/.test(escaped)) return String.fromCharCode(Number.parseInt(escaped, 8));
    return controlCharacters[escaped] ?? escaped;
  });
}
