import { describe, expect, it } from "vitest";
import { buildDossierVersion } from "#functions/nominations/submit/dossier-version.rules.ts";
import { officerRoutes } from "#test/support/officer-routes.ts";

const merit = "Tạo việc làm cho 120 lao động";
const label = "Thành tích ghi trên quyết định";

describe("the merit line of a nomination", () => {
  it("is saved, shown, left alone by a form without the field, and removed when emptied", async () => {
    const { ask, read } = await officerRoutes();
    expect((await ask("details")).html).toContain(label);
    await ask("details", { form: { merit: "tạo việc làm cho 120 lao động." } });
    await ask("details", { form: { achievements: "Xuất 18 tấn." } });
    expect((await read()).merit).toBe(merit);
    for (const route of ["details", "show", "submit"] as const) expect((await ask(route)).html).toContain(merit);
    await ask("details", { form: { merit: "" } });
    expect(await read()).not.toHaveProperty("merit");
  });

  it("is refused at the field when too long, while the other answers are saved", async () => {
    const { ask, read } = await officerRoutes({ merit });
    const page = await ask("details", { form: { merit: "A".repeat(201), achievements: "Xuất" } });
    expect([page.status, page.alerts.join()]).toEqual([422, expect.stringContaining("201")]);
    expect(page.html).toContain("A".repeat(201));
    expect(await read()).toMatchObject({ merit, achievements: "Xuất" });
  });

  it("is covered by the dossier's hash only if there is one", async () => {
    const nomination = await (await officerRoutes()).read();
    const hashedText = (overrides: { merit?: string }) =>
      buildDossierVersion(
        {
          nomination: { ...nomination, ...overrides },
          files: [],
          at: nomination.since,
        },
        (text) => text,
      ).hash;
    expect(hashedText({ merit })).toContain(merit);
    expect(hashedText({})).not.toContain("merit");
  });
});
