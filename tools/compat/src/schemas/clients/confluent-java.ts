import { existsSync, globSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { installDirectory, run } from "@sordini/toolkit/install";
import { adaptersDirectory } from "../../clients/adapters-directory.ts";
import { type AdapterProcess, startAdapter } from "../../clients/stdio-adapter.ts";
import type { SchemaAdapter } from "../adapter.ts";
import type { Value } from "../examples.ts";
import { descriptorsOf } from "./descriptors.ts";
import { append, readAll } from "./records.ts";

const version = "8.2.3";
const repository = "https://github.com/confluentinc/schema-registry.git";
const modules = [
  "client",
  "avro-types",
  "schema-types",
  "protobuf-types",
  "json-schema-provider",
  "protobuf-provider",
  "schema-serializer",
  "protobuf-serializer",
];

/**
 * Starts a program with Confluent's Java libraries. Maven Central does not have them, so they are
 * compiled from their source on first use. Throws MissingRuntimeError without Java, Maven or git.
 */
export async function startConfluentJava(): Promise<AdapterProcess> {
  await run("javac", ["-version"]);
  const directory = installDirectory(`confluent-${version}`);
  const source = join(directory, "source");
  const classes = join(directory, "classes");
  const libraries = join(directory, "libraries");
  const adapter = join(adaptersDirectory, "confluent");
  if (!existsSync(source))
    await run("git", ["clone", "--depth=1", `--branch=v${version}`, repository, source]);
  if (!existsSync(join(directory, "installed"))) {
    const goal = ["dependency:copy-dependencies", `-DoutputDirectory=${libraries}`];
    await run("mvn", ["-q", "-B", "-f", join(adapter, "pom.xml"), ...goal]);
    writeFileSync(join(directory, "installed"), "");
  }
  const inModules = (name: string) => modules.map((each) => join(source, each, "src/main", name));
  const classPath = [classes, ...inModules("resources"), join(libraries, "*")].join(delimiter);
  // The client loads its credential providers by name, so the compiler would not find them.
  const providers = globSync(join(source, "client/src/main/java/**/security/**/*.java"));
  const paths = ["-d", classes, "-cp", classPath, "-sourcepath", inModules("java").join(delimiter)];
  const files = [join(adapter, "ConfluentAdapter.java"), ...providers];
  await run("javac", [
    "-J-XX:TieredStopAtLevel=1",
    "-encoding",
    "UTF-8",
    "-proc:none",
    ...paths,
    ...files,
  ]);
  return startAdapter(["java", "-XX:TieredStopAtLevel=1", "-cp", classPath, "ConfluentAdapter"]);
}

/** Returns Java's Protobuf serde in the three setups that count nested messages differently. */
export function javaSerdes(java: AdapterProcess): [string, SchemaAdapter][] {
  return [
    ["confluent-java", serdeOf(java, { isGenerated: true, normalize: false })],
    ["confluent-java-normalized", serdeOf(java, { isGenerated: true, normalize: true })],
    ["confluent-java-dynamic", serdeOf(java, { isGenerated: false, normalize: false })],
  ];
}

function serdeOf(
  java: AdapterProcess,
  { isGenerated, normalize }: Record<"isGenerated" | "normalize", boolean>,
): SchemaAdapter {
  return {
    writesGuidHeaders: false,
    async write(request, written) {
      const { connection, topic, example } = request;
      const descriptors = isGenerated ? await descriptorsOf(example, written) : undefined;
      const encoded = await java.invoke("encode", {
        ...written,
        url: connection.url,
        topic,
        normalize,
        messageName: example.messageName,
        descriptors: descriptors?.toString("base64"),
      });
      await append(request, { value: Buffer.from(encoded as string, "base64"), headers: {} });
    },
    read: (request) =>
      readAll(request, async ({ value }) => {
        const record = {
          url: request.connection.url,
          topic: request.topic,
          value: value.toString("base64"),
        };
        return (await java.invoke("decode", record)) as Value;
      }),
    administer: () => ({}),
    errorCodeOf: () => undefined,
  };
}
