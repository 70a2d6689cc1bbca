import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { configOf, externalProjects } from "../vitest.config.ts";
import * as imports from "./tidy/imports.ts";
import { readRepository } from "./tidy/repository.ts";
import * as text from "./tidy/text.ts";

// This test enforces the architecture. The rules are data in tidy/rules.ts, and tidy-rules.test.ts
// shows that each of them can fail. A rule cannot be suppressed.

const repository = readRepository(join(import.meta.dirname, ".."));

function check(violations: readonly string[]): void {
  expect(violations.join("\n")).toBe("");
}

describe("imports", () => {
  test("the table of packages is complete and acyclic", () => {
    check(imports.tableMatchesPackages(repository));
  });
  test("packages import only what the table allows, through public entries", () => {
    check(imports.importsAreAllowed(repository));
  });
  test("shipped packages do not import tools", () => {
    check(imports.packagesImportNoTools(repository));
  });
  test("relative imports stay inside their package", () => {
    check(imports.relativeImportsStayInside(repository));
  });
  test("there are no import cycles between files, directories or packages", () => {
    check(imports.importsAreAcyclic(repository));
  });
  test("directories import only from lower layers", () => {
    check(imports.layersAreRespected(repository));
  });
  test("gRPC, level, sockets and processes are used only by the packages that own them", () => {
    check(imports.librariesStayConfined(repository));
  });
  test("pure and ported packages import no library", () => {
    check(imports.coresImportNoLibrary(repository));
  });
  test("every imported package is declared, and every declared package is imported", () => {
    check(imports.dependenciesAreDeclared(repository));
  });
  test("the root's development tools are in use", () => {
    check(imports.rootToolsAreUsed(repository));
  });
  test("no file is dead", () => {
    check(imports.filesAreAlive(repository));
  });
});

describe("text", () => {
  test("files are short", () => check(text.filesAreShort(repository)));
  test("lines are short", () => check(text.linesAreShort(repository)));
  test("functions are small", () => check(text.functionsAreSmall(repository)));
  test("pure and ported packages use no clock, randomness or process of their own", () => {
    check(text.coresArePure(repository));
  });
  test("only edge packages read environment variables", () => {
    check(text.environmentIsReadAtTheEdge(repository));
  });
  test("only the platform package depends on the operating system", () => {
    check(text.platformStaysConfined(repository));
  });
  test("users' text has one decoder", () => check(text.usersTextHasOneDecoder(repository)));
  test("text never becomes markup", () => check(text.textNeverBecomesMarkup(repository)));
  test("values in commands are quoted", () => check(text.commandsAreQuoted(repository)));
  test("no object literal is spread", () => check(text.literalsAreNotSpread(repository)));
  test("concurrent tests stay apart", () => check(text.concurrentTestsStayApart(repository)));
  test("nothing is unfinished", () => check(text.nothingIsUnfinished(repository)));
  test("every package has a README", () => check(text.packagesHaveReadmes(repository)));
  test("every test file is run by one vitest project", () => {
    const projects = (configOf("nightly").test?.projects ?? []).map(testProject);
    check(text.testsAreRun(repository, [...projects, ...externalProjects]));
  });
});

function testProject(project: unknown): text.TestProject {
  return (project as { test: text.TestProject }).test;
}
