import { formatSchema, type SchemaVersion } from "@sordini/model/schemas";
import { CodeBlock } from "../../components/index.ts";

// The name of each group is the class of its tokens.
const jsonTokens = [
  /(?<key>"(?:[^"\\\n]|\\.)*"(?=\s*:))/,
  /(?<string>"(?:[^"\\\n]|\\.)*"?)/,
  /(?<literal>-?\b\d[\w.+-]*|\b(?:true|false|null)\b)/,
];
const keywords =
  "syntax edition package import option message enum oneof map repeated optional required " +
  "reserved extend extensions service rpc returns stream string bytes bool double float " +
  "[su]?int(?:32|64) s?fixed(?:32|64)";
const protobufTokens = [
  /(?<comment>\/\/.*|\/\*[\s\S]*?(?:\*\/|$))/,
  new RegExp(`(?<key>\\b(?:${keywords.replaceAll(" ", "|")})\\b(?!\\s*=\\s*\\d))`),
  ...jsonTokens.slice(1),
];
/** A longer schema gets no colors, because an element for each token would make the page slow. */
const coloredLengthMax = 100_000;

/** Shows the text of a schema with syntax highlighting. */
export function SchemaText({ schema }: { schema: SchemaVersion }) {
  const text = formatSchema(schema);
  const tokens = schema.schemaType === "PROTOBUF" ? protobufTokens : jsonTokens;
  return (
    <CodeBlock label="schema" text={text}>
      {text.length > coloredLengthMax ? text : highlight(text, tokens)}
    </CodeBlock>
  );
}

function highlight(text: string, tokens: readonly RegExp[]) {
  const pattern = new RegExp([...tokens, /\w+|\s+|./].map(({ source }) => source).join("|"), "g");
  return Array.from(text.matchAll(pattern), ({ 0: token, groups = {} }) => {
    const kind = Object.keys(groups).find((name) => groups[name] !== undefined);
    return kind === undefined ? token : <span class={`code-${kind}`}>{token}</span>;
  });
}
