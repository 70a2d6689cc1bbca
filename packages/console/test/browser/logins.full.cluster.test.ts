import { generateKeyPairSync, sign } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { describeBrowser, describeConsole, logIn } from "./harness.ts";

const issuer = "https://login.example.com";
const provider = generateKeyPairSync("rsa", { modulusLength: 2048 });
const directory = mkdtempSync(join(tmpdir(), "sordini-jwks-"));
const keysFile = join(directory, "jwks.json");
writeFileSync(keysFile, JSON.stringify({ keys: [provider.publicKey.export({ format: "jwk" })] }));
afterAll(() => rmSync(directory, { recursive: true }));

function tokenFor(sub: string, { seconds = 3600, aud = "sordini" } = {}): string {
  const claims = { iss: issuer, aud, sub, exp: Math.ceil(Date.now() / 1000) + seconds };
  const signed = [{ alg: "RS256" }, claims]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");
  const signature = sign("sha256", Buffer.from(signed), provider.privateKey);
  return `${signed}.${signature.toString("base64url")}`;
}

async function logInWithToken(page: Page, token: () => string) {
  await page.getByRole("radio", { name: "Token" }).check();
  await page.getByLabel("Access token").fill(token());
  await page.getByRole("button", { name: "Log in" }).click();
}

const topicLink = (page: Page, name: string) => page.getByRole("link", { name, exact: true });

const settings = {
  "sordini.http.authentication": "basic,bearer",
  "sasl.oauthbearer.jwks.endpoint.url": pathToFileURL(keysFile).href,
  "sasl.oauthbearer.expected.issuer": issuer,
  "sasl.oauthbearer.expected.audience": "sordini",
};

describeConsole("a login with a token", { secure: true, settings }, (fixture) => {
  beforeAll(async () => {
    await fixture.client.admin().createTopics([{ name: "orders" }, { name: "salaries" }]);
    await fixture.cluster.security.createUser("shop", { produce: ["orders"] });
  });

  test("has the permissions of its subject, and needs the right audience", async () => {
    const page = await fixture.open("/ui/topics", { user: null });
    await logInWithToken(page, () => tokenFor("shop", { aud: "another-service" }));
    expect(await page.getByRole("alert").innerText()).toContain("The token is invalid");

    await logInWithToken(page, () => ` ${tokenFor("shop")} `);
    await page.getByRole("button", { name: "shop: settings" }).waitFor();
    await topicLink(page, "orders").waitFor();
    expect(await topicLink(page, "salaries").count()).toBe(0);
  });

  test("ends with the token, and the next user sees nothing of the first", async () => {
    const { admin } = fixture.cluster.security;
    const page = await fixture.open("/ui/topics", { user: null });
    await logInWithToken(page, () => tokenFor(admin.name, { seconds: 8 }));
    await topicLink(page, "salaries").waitFor();

    await page.getByText("Your login has ended. Log in again to continue.").waitFor();
    expect(await page.locator("body").innerText()).not.toContain("salaries");
    await page.keyboard.press("Escape");
    await logInWithToken(page, () => tokenFor("shop"));
    await topicLink(page, "orders").waitFor();
    expect(await page.content()).not.toContain("salaries");
  });

  test("a record that was typed before the login ended is still there after the next", async () => {
    const user = await fixture.cluster.security.createUser("typist", {
      produce: ["orders"],
      consume: ["orders"],
    });
    const page = await fixture.open("/ui/topics/orders/messages", { user });
    await page.getByRole("button", { name: "Produce" }).first().click();
    const value = page.getByRole("dialog").getByRole("textbox", { name: "Value", exact: true });
    await value.fill("a long text");
    await page.context().clearCookies();

    await page.getByText("Your login has ended").waitFor();
    expect(await value.isVisible()).toBe(false);
    await logIn(page, user);
    expect(await value.inputValue()).toBe("a long text");
    await page.getByRole("dialog").getByRole("button", { name: "Produce" }).click();
    await page.getByRole("cell", { name: "a long text" }).waitFor();
  });
});

describeBrowser("a login with a certificate", (open) => {
  test("needs no form, and has the permissions of the certificate's subject", async () => {
    await using cluster = await startCluster({
      brokers: 1,
      http: true,
      secure: { authentication: "mtls" },
      settings: { "sordini.http.authentication": "certificate" },
    });
    await using client = new Client(cluster.clientOptions);
    await client.admin().createTopics([{ name: "orders" }, { name: "salaries" }]);
    await cluster.security.createUser("shop", { produce: ["orders"] });
    const url = new URL("/ui/topics", cluster.node(1).httpUrl);

    const without = await open(url);
    await without.getByText("install it in your browser and reload this page").waitFor();
    expect(await without.getByRole("textbox").count()).toBe(0);

    const page = await open(url, await cluster.security.issueClientCertificate("shop"));
    await topicLink(page, "orders").waitFor();
    expect(await topicLink(page, "salaries").count()).toBe(0);
    // A logout could not work, because the browser would send the certificate again.
    await page.getByRole("button", { name: /shop: settings/ }).click();
    await page.getByRole("radio", { name: "Dark" }).waitFor();
    expect(await page.getByRole("button", { name: "Log out" }).count()).toBe(0);
    await Promise.all([page.close(), without.close()]);
  });
});
