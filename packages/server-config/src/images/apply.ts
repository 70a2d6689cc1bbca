import { isInContainer } from "../container.ts";
import { environmentProperties } from "../environment.ts";
import type { Property } from "../properties.ts";
import { apacheStores } from "./apache-stores.ts";
import { bitnamiSasl, namesGeneratedJaasFile } from "./bitnami-sasl.ts";
import { bitnamiTls } from "./bitnami-tls.ts";
import { resolveBitnamiVariables } from "./bitnami-variables.ts";
import { otherFileProperties } from "./config-files.ts";
import type { ConventionInput, Convention, MountedFiles, Variables } from "./convention.ts";
import { withoutServiceLinks } from "./service-links.ts";

// The start scripts of Apache's, Confluent's and Bitnami's images derive settings from variables
// and mounted files. This directory does the same, so that their compose files run unchanged.

const conventions: readonly Convention[] = [bitnamiTls, bitnamiSasl, apacheStores];

/** Everything from which a server takes its settings. */
export interface ImageInput {
  /** The path of the configuration file. */
  readonly configFile: string;
  /** The properties of that file. */
  readonly file: readonly Property[];
  readonly environment: Variables;
  readonly overrides: readonly Property[];
  readonly files: MountedFiles;
}

/**
 * Returns the properties for `loadConfig`: those of the files, those that variables set directly
 * or through a convention, and the overrides. Throws ConfigError or PropertiesError.
 */
export function applyImageConventions(input: ImageInput): Property[] {
  const { overrides, files } = input;
  const environment = resolveBitnamiVariables(withoutServiceLinks(input.environment), files);
  const fromFiles = [...input.file, ...mountedPropertiesOf({ ...input, environment })];
  const isTranslated = (name: string) => conventions.some(({ variables }) => variables.test(name));
  const direct = environmentProperties(select(environment, (name) => !isTranslated(name)));
  const given = [...fromFiles, ...direct, ...overrides];
  const visible: ConventionInput = {
    // Compose passes a variable that is not set as an empty string.
    variables: select(environment, (name) => Boolean(environment[name])),
    files,
    setting: (key) => given.findLast((each) => each.key === key && each.value.trim() !== ""),
  };
  const logins = bitnamiSasl.translate(visible);
  const ofBitnami = [...bitnamiTls.translate(visible), ...logins];
  const kept = direct.filter((each) => logins.length === 0 || !namesGeneratedJaasFile(each, files));
  // Bitnami's script yields to a variable that sets a key directly, whereas Apache's replaces it.
  return [...fromFiles, ...ofBitnami, ...kept, ...apacheStores.translate(visible), ...overrides];
}

function mountedPropertiesOf({ configFile, environment, files }: ImageInput): Property[] {
  if (!isInContainer(environment)) return [];
  return otherFileProperties(configFile, { variables: environment, files });
}

function select(variables: Variables, isSelected: (name: string) => boolean): Variables {
  return Object.fromEntries(Object.entries(variables).filter(([name]) => isSelected(name)));
}
