import { describe, expect, it } from "vitest";
import { NotFound } from "../../../functions/platform/pure/errors.ts";
import { flagPapers } from "../../support/a-nomination.ts";
import { signedIn } from "../../support/invented.ts";
import { draftId as id, officerRoutes } from "../../support/officer-routes.ts";

describe("somebody else’s nomination", () => {
  it.each(["show", "details", "files", "file", "submit", "withdraw"] as const)(
    "is not there for another cooperative: %s",
    async (route) => {
      const { ask, read } = await officerRoutes();
      await expect(ask(route, { by: signedIn("khac") })).rejects.toThrow(NotFound);
      if (route === "show" || route === "file") return;
      await expect(ask(route, { by: signedIn("khac"), form: { seen: "1" } })).rejects.toThrow(
        NotFound,
      );
      expect((await read()).version).toBe(1);
    },
  );

  it.each(["details", "files", "submit", "withdraw"] as const)(
    "cannot be changed by those who may only read it: %s",
    async (route) => {
      const { ask } = await officerRoutes();
      await expect(ask(route, { by: signedIn("desk") })).rejects.toThrow(NotFound);
      await expect(ask(route, { by: signedIn("lan") })).rejects.toThrow(NotFound);
    },
  );

  it("is not in the list either; a reviewer sees what waits for the province", async () => {
    const { ask, fill } = await officerRoutes({ achievements: "Tăng 20 %" });
    expect((await ask("list", { by: signedIn("khac") })).tasks).toEqual([]);
    const own = await ask("list");
    expect(own.headings).toEqual(["Hồ sơ của tôi", "Cần ông/bà làm"]);
    // What is begun comes before anything new.
    expect(own.links.map(({ href }) => href)).toEqual([`/nominations/${id}`, "/nominations/new"]);
    expect((await ask("list", { by: signedIn("lan") })).tasks).toEqual([]);
    await fill(id, ...flagPapers);
    await ask("submit", { form: { seen: (await ask("submit")).hidden("seen") } });
    expect((await ask("list", { by: signedIn("lan") })).tasks).toHaveLength(1);
    expect((await ask("list", { by: signedIn("desk") })).location).toBe("/desk");
  });
});
