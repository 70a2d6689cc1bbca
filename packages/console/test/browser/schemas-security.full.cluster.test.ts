import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { link } from "../../src/ui/routing/links.ts";
import { describeConsole, expectAccessible, logIn, screenshot } from "./harness.ts";

const hostile = "<script>alert(1)</script>";

const record = (...fields: object[]) => JSON.stringify({ type: "record", name: "Order", fields });
const id = { name: "id", type: "long" };
const note = { name: "note", type: "string", default: "", doc: hostile };

const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const dialog = (page: Page) => page.getByRole("dialog");
const field = (page: Page, label: string) => dialog(page).getByLabel(label, { exact: true });
const code = (page: Page, name: string) => page.getByRole("group", { name, exact: true });

/** Submits the open dialog, waits for its success, and returns the command that it showed. */
async function submit(page: Page): Promise<string> {
  const command = await code(page, "command").innerText();
  await dialog(page).locator("button[type=submit]").click();
  await dialog(page).waitFor({ state: "detached" });
  return command;
}

async function inspect(page: Page, name: string): Promise<void> {
  await expectAccessible(page);
  await screenshot(page, name);
}

describeConsole("the schema and security pages", { secure: true }, (fixture) => {
  const registry = () => fixture.client.schemaRegistry();
  const admin = () => fixture.client.admin();

  test("a schema is checked, registered and compared with an older version", async () => {
    await admin().createTopics([{ name: "orders" }]);
    const page = await fixture.open(link("schemas"));
    await page.getByText("No subjects").waitFor();
    await click(page, "Register schema");
    await field(page, "Subject").fill("orders-value");
    await field(page, "Schema").fill(record(id));
    await click(page, "Check compatibility");
    await page.getByText("The schema is compatible.").waitFor();
    expect(await submit(page)).toBe(
      `printf '%s\\n' '${record(id)}' | sordini schema register orders-value --type avro`,
    );
    await code(page, "schema").getByText('"name": "id"').waitFor();
    await page.getByRole("link", { name: "orders", exact: true }).waitFor();

    await click(page, "Register version");
    await field(page, "Schema").fill(record(id, { name: "total", type: "int" }));
    await click(page, "Check compatibility");
    expect(await dialog(page).getByRole("alert").innerText()).toMatch(/total.*default/s);
    expect(await dialog(page).locator("button[type=submit]").isDisabled()).toBe(true);
    await inspect(page, "schemas-register");
    await field(page, "Schema").fill(record({ ...id, doc: "The order" }, note));
    await click(page, "Check compatibility");
    await submit(page);

    await code(page, "schema").getByText(hostile).waitFor();
    await page.getByLabel("Show changes since").selectOption("1");
    await page.reload();
    const diff = await code(page, "diff").innerText();
    expect(diff).toMatch(/^\+ +"name": "note",$/m);
    expect(diff).toMatch(/^- +"type": "long"$/m);
    await inspect(page, "schemas-diff");
  });

  test("references and referrers link to each other", async () => {
    const address = 'syntax = "proto3";\nmessage Address {\n  string city = 1;\n}';
    await registry().register(hostile, { schemaType: "PROTOBUF", schema: address });
    const page = await fixture.open(link("schemas"));
    await click(page, "Register schema");
    await field(page, "Subject").fill("users-value");
    await page.getByRole("radio", { name: "Protobuf" }).check();
    await field(page, "Schema").fill('syntax="proto3"; import "a"; message U { Address a = 1; }');
    await click(page, "Add reference");
    await field(page, "Type, $ref or import").fill("a");
    await field(page, "Defined by subject").fill(hostile);
    await click(page, "Check compatibility");
    await screenshot(page, "schemas-references");
    expect(await submit(page)).toContain(`--type protobuf --reference 'a=${hostile}:1'`);

    await page.getByRole("link", { name: `${hostile}, version 1` }).click();
    await page.getByRole("link", { name: "users-value, version 1" }).waitFor();
    await inspect(page, "schemas-subject");
    await page.getByLabel("Breadcrumbs").getByRole("link").click();
    await page.getByRole("row", { name: `${hostile} Protobuf` }).waitFor();
    await inspect(page, "schemas");
  });

  test("the compatibility level and the mode can be changed, and a schema imported", async () => {
    await registry().register("settings", { schema: '"int"' });
    const page = await fixture.open(link("subject", { subject: "settings" }));
    await click(page, "Change compatibility");
    await field(page, "Level").selectOption("FULL");
    expect(await submit(page)).toBe("sordini schema compatibility settings --set FULL");
    expect(await registry().getCompatibility("settings")).toBe("FULL");
    await page.getByText("FULL", { exact: true }).waitFor();
    await click(page, "Change compatibility");
    await field(page, "Level").selectOption("");
    expect(await submit(page)).toBe("sordini schema compatibility settings --clear");
    await page.getByText("BACKWARD", { exact: true }).waitFor();

    await click(page, "Change mode");
    await field(page, "Mode").selectOption("IMPORT");
    await dialog(page).getByRole("checkbox").check();
    expect(await submit(page)).toBe("sordini schema mode settings --set IMPORT --force");
    await click(page, "Register version");
    await field(page, "Schema").fill('"boolean"');
    await click(page, "Check compatibility");
    await field(page, "Schema id").fill("70");
    await submit(page);
    expect(await registry().getVersion("settings")).toMatchObject({ id: 70, version: 2 });
  });

  test("versions and subjects are soft-deleted first, and then permanently", async () => {
    for (const schema of ['"int"', '"long"']) await registry().register("old", { schema });
    const page = await fixture.open(link("subject", { subject: "old", version: 2 }));
    await click(page, "Delete version");
    expect(await submit(page)).toBe("sordini schema delete old --version 2");
    await click(page, "Delete version permanently");
    await field(page, 'Type "old" to confirm').fill("old");
    expect(await submit(page)).toBe("sordini schema delete old --version 2 --permanent --yes");
    expect(await registry().listVersions("old", { deleted: true })).toEqual([1]);

    await click(page, "Delete subject");
    await submit(page);
    await page.getByLabel("Breadcrumbs").getByRole("link").click();
    await page.getByLabel("Show soft-deleted").check();
    await page.getByRole("row", { name: "old Soft-deleted" }).getByRole("link").click();
    await click(page, "Delete subject permanently");
    await field(page, 'Type "old" to confirm').fill("old");
    await submit(page);
    await page.getByRole("heading", { name: "Schemas" }).waitFor();
    expect(await registry().listSubjects({ prefix: "old", deleted: true })).toEqual([]);
  });

  test("a banner says that another registry writes the topic, until a takeover", async () => {
    await registry().register("taken", { schema: '"int"' });
    await using producer = fixture.client.producer();
    await producer.send("_schemas", { key: '{"keytype":"NOOP","magic":0}', value: null });
    const page = await fixture.open(link("schemas"));
    const banner = page.getByText("another registry writes to _schemas");
    await banner.waitFor();
    await screenshot(page, "schemas-read-only");
    await click(page, "Take over");
    expect(await submit(page)).toBe("sordini schema take-over --yes");
    await banner.waitFor({ state: "detached" });
  });

  test("a user is created, given a new password and deleted", async () => {
    const page = await fixture.open(link("users"));
    const urls: string[] = [];
    page.on("request", (request) => urls.push(request.url()));
    const enterPassword = async (password: string) => {
      await field(page, "New password").fill(password);
      await field(page, "Repeat the password").fill(password);
      return submit(page);
    };
    await click(page, "Create user");
    await field(page, "Name").fill("admin");
    await page.getByText("This user already exists.").waitFor();
    await field(page, "Name").fill(hostile);
    await inspect(page, "users-create");
    expect(await enterPassword("first-secret")).toBe(`sordini user set '${hostile}'`);
    await click(page, `Change the password of ${hostile}`);
    await enterPassword("second-secret");
    expect([...urls, page.url()].join()).not.toContain("secret");
    await inspect(page, "users");

    const other = await fixture.open(link("users"), { user: null });
    await logIn(other, { name: hostile, password: "second-secret" });
    await other.getByText("You lack permission").waitFor();
    await click(page, `Delete ${hostile}`);
    expect(await submit(page)).toBe(`sordini user delete '${hostile}'`);
    await page.getByRole("row", { name: hostile }).waitFor({ state: "detached" });
  });

  test("ACLs are created from presets, tested, filtered and deleted", async () => {
    const page = await fixture.open(link("acls"));
    await click(page, "Create ACLs");
    await field(page, "Principal").fill("billing");
    await page.getByRole("radio", { name: "Consumer" }).check();
    await field(page, "Topic").fill("orders");
    await field(page, "Group").fill(hostile);
    await dialog(page).getByRole("checkbox").check();
    await inspect(page, "acls-create");
    expect(await submit(page)).toBe(
      `sordini acl allow billing --consumer --topic orders --group '${hostile}' --prefixed`,
    );
    await click(page, "Create ACLs");
    await field(page, "Principal").fill("billing");
    await field(page, "Host").fill("10.0.0.0/8");
    await page.getByRole("radio", { name: "One operation" }).check();
    await field(page, "Permission").selectOption("deny");
    await field(page, "Topic").fill("*");
    expect(await submit(page)).toBe(
      "sordini acl deny billing --operation read --topic '*' --host 10.0.0.0/8",
    );
    expect(await admin().describeAcls({ principal: "User:billing" })).toHaveLength(4);

    const form = page.getByRole("form", { name: "Test access" });
    const decide = async (label: string, value: string) => {
      await form.getByLabel(label).fill(value);
      await click(page, "Test");
      return form.getByRole("status").innerText();
    };
    expect(await decide("Name", "payroll")).toBe("Allowed. User:admin is a super user.");
    expect(await decide("Principal", "billing")).toBe(
      "Denied. No ACL allows this for User:billing.",
    );
    expect(await decide("Name", "orders.eu")).toMatch(/^Allowed.*starts with "orders"/);
    const denial = "Deny User:billing from 10.0.0.0/8: read on every topic";
    expect(await decide("Host", "10.1.2.3")).toBe(`Denied. The deciding ACL is: ${denial}.`);
    await page.reload();
    await form.getByText(denial).waitFor();
    await inspect(page, "acls");

    await click(page, `Delete: ${denial}`);
    expect(await submit(page)).toBe(
      "sordini acl delete --principal User:billing --topic '*' --operation read " +
        "--host 10.0.0.0/8 --permission deny",
    );
    await form.getByText("Allowed.").waitFor();
    expect(await admin().describeAcls({ principal: "User:billing" })).toHaveLength(3);
    await page.getByLabel("Filter by resource type").selectOption("group");
    await page.getByText("1 in total").waitFor();
    await page.getByRole("row", { name: hostile }).waitFor();
  });

  test("quotas are set, edited and deleted", async () => {
    const page = await fixture.open(link("quotas"));
    await page.getByText("No quotas").waitFor();
    await click(page, "Set quotas");
    await field(page, "Applies to").selectOption("user clientId");
    await field(page, "Client id").fill(hostile);
    await field(page, "Produce (bytes per second)").fill("1048576");
    await inspect(page, "quotas-set");
    const flags = `--default-user --client-id '${hostile}'`;
    expect(await submit(page)).toBe(`sordini quota set producer_byte_rate=1048576 ${flags}`);
    await page.getByRole("cell", { name: "1.05 MB/s" }).waitFor();
    await inspect(page, "quotas");

    const name = `default user, client id "${hostile}"`;
    await click(page, `Edit the quotas of ${name}`);
    await field(page, "Produce (bytes per second)").fill("");
    await field(page, "Request time (percent)").fill("25");
    expect((await submit(page)).split("\n")).toEqual([
      `sordini quota set request_percentage=25 ${flags}`,
      `sordini quota delete producer_byte_rate ${flags}`,
    ]);
    expect(await admin().describeQuotas()).toEqual([
      { entity: { user: null, clientId: hostile }, limits: { requestPercentage: 25 } },
    ]);
    await page.getByRole("cell", { name: "25%" }).waitFor();
    await click(page, `Delete the quotas of ${name}`);
    await submit(page);
    await page.getByText("No quotas").waitFor();
  });

  test("a restricted user sees only its own data, and is logged out when deleted", async () => {
    for (const name of ["mine", "theirs"]) {
      await admin().createTopics([{ name }]);
      await registry().register(`${name}-value`, { schema: record(id) });
      await admin().resetGroupOffsets(`${name}-readers`, { to: 0, topics: [name] });
    }
    const permissions = { consume: ["mine"], groups: ["mine-readers"] };
    const user = await fixture.cluster.security.createUser("ada", permissions);
    const page = await fixture.open(link("topics"), { user });
    const listed = async (section: string, table: string) => {
      await page.getByLabel("Main").getByRole("link", { name: section }).click();
      const links = page.getByRole("table", { name: table }).getByRole("link");
      await links.first().waitFor();
      return links.allInnerTexts();
    };
    expect(await listed("Topics", "Topics")).toEqual(["mine"]);
    expect(await listed("Groups", "Groups")).toContain("mine-readers");
    expect(await page.getByRole("main").innerText()).not.toContain("theirs");
    expect(await listed("Schemas", "Subjects")).toEqual(["mine-value"]);

    await page.getByRole("link", { name: "mine-value" }).click();
    await click(page, "Delete subject");
    await click(page, "Soft-delete");
    expect(await dialog(page).getByRole("alert").innerText()).toMatch(/^You lack permission/);
    expect(await registry().listVersions("mine-value")).toEqual([1]);
    for (const path of [
      link("subject", { subject: "theirs-value" }),
      link("quotas"),
      link("acls"),
    ]) {
      await page.goto(new URL(path, page.url()).href);
      await page.getByText("You lack permission").waitFor();
    }
    await page.getByLabel("Name").fill("mine");
    await click(page, "Test");
    await page.getByText('Allow User:ada: read on topic "mine"').waitFor();
    await inspect(page, "acls-restricted");

    await admin().deleteUser(user.name);
    await page.getByText("Your login has ended.").waitFor();
    expect(await page.getByText("mine").filter({ visible: true }).count()).toBe(0);
  });
});

describeConsole("the security pages of a cluster without an authorizer", {}, (fixture) => {
  test("they say that every client may do everything", async () => {
    const page = await fixture.open(link("acls"));
    await page.getByText("This cluster has no authorizer").waitFor();
    await page.getByText("ACLs are disabled").waitFor();
    await inspect(page, "acls-disabled");
  });
});
