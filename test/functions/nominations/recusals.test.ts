import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showDesk } from "../../../functions/desk/board/show-desk.ts";
import { reassignStage } from "../../../functions/desk/reassign/reassign-stage.ts";
import { remindHolder } from "../../../functions/desk/remind/remind-holder.ts";
import { formIdOf } from "../../../functions/nominations/follow/desk-acts.rules.ts";
import { reviewDossier } from "../../../functions/nominations/review/review-dossier.ts";
import { openStage } from "../../../functions/nominations/stages/open-stage.ts";
import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "../../../schemas/registry-file.ts";
import type { RoleName } from "../../../schemas/registry.ts";
import { reviewVisit, visitBy } from "../../support/a-request.ts";
import { anId } from "../../support/a-session.ts";
import { deskWorld } from "../../support/desk-fixture.ts";
import { signedIn } from "../../support/invented.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;

const desk = signedIn("desk");
const seated = (personId: string, role: RoleName, organisationId: string) =>
  world.registry.load(
    RegistryFile.parse({ roles: [{ personId, role, organisationId, from: "2020-01-01" }] }),
  );
/** Lan leaves her seat, which somebody else takes. */
const inPlaceOfLan = async (personId: string) => {
  const [own] = await world.registry.seatsOf("lan", "2022-10-10");
  await world.registry.handOver(
    { ...own!, until: "2022-10-09" },
    { ...own!, personId, from: "2022-10-10" },
    (await world.registry.person(personId))!,
  );
};
const mails = (kind: string) =>
  world.mails.filter((mail) => mail.kind === kind).map(({ to }) => to.personId);
const approve = async (personId: string, more: Record<string, string> = {}) => {
  const token = world.tokens(personId).at(-1) ?? "";
  return reviewDossier(world)(reviewVisit(token, { answer: "approve", ...more }));
};
const board = async () => String((await showDesk(world)(visitBy(desk, { path: "/desk" }))).body);
const reassigning = {
  params: { id: anId("n", 1) },
  path: `/desk/nominations/${anId("n", 1)}/reassign`,
};

beforeEach(async () => {
  world = await deskWorld();
});
afterEach(() => world.close());

describe("a review of the own matter", () => {
  it("is not asked of an officer who also holds the reviewer's seat, but brought to the desk", async () => {
    await inPlaceOfLan("hoa");
    await world.nominate(1);
    expect(mails("daily")).toEqual([]);
    expect(mails("review-recused")).toEqual(["desk"]);
    expect(await board()).toContain("Không được tự thẩm định");
    const form = String((await reassignStage(world)(visitBy(desk, reassigning))).body);
    expect(form).toContain("reviewer@lm-gia-lai");
    const given = { form: formIdOf(await world.nomination(1)), to: "reviewer@lm-gia-lai" };
    await reassignStage(world)(
      visitBy(desk, {
        ...reassigning,
        method: "POST",
        form: new URLSearchParams({ ...given, reason: "Người thẩm định lập hồ sơ." }),
      }),
    );
    expect((await approve("binh")).status).toBe(303);
    expect(await board()).not.toContain("Không được tự thẩm định");
  });

  it("is not asked of a second account of the officer either", async () => {
    const twin = { id: "lan-2", name: "Y  lan", email: "y.lan@elsewhere.example" };
    await world.registry.load(RegistryFile.parse({ people: [twin] }));
    await seated("lan-2", "officer", "htx-po-ko");
    await world.nominate(1);
    expect([mails("daily"), mails("review-recused")]).toEqual([[], ["desk"]]);
  });

  it("is brought to the desk where nobody holds the seat yet, until somebody does", async () => {
    const [own] = await world.registry.seatsOf("lan", "2022-10-10");
    await world.registry.load(RegistryFile.parse({ roles: [{ ...own!, until: "2022-10-09" }] }));
    await world.nominate(1);
    expect([mails("daily"), mails("review-recused")]).toEqual([[], ["desk"]]);
    expect(world.mails.find(({ kind }) => kind === "review-recused")?.subject).toContain(
      "Chưa có người thẩm định",
    );
    expect(await board()).toContain("Chưa có ai giữ vai trò này");
    expect(await board()).not.toContain("Không được tự thẩm định");
  });

  it("goes to another holder of the seat where there is one", async () => {
    await seated("hoa", "reviewer", "lm-kon-tum");
    await world.nominate(1);
    expect(mails("daily")).toEqual(["lan"]);
    expect(mails("review-recused")).toEqual([]);
  });

  it("is not recorded by a link that was mailed before somebody became an officer", async () => {
    await world.nominate(1);
    await seated("lan", "officer", "htx-po-ko");
    const reply = await approve("lan");
    expect(reply.status).toBe(410);
    expect(String(reply.body)).toContain("Ông/bà không thẩm định hồ sơ này");
    expect((await world.stage(1)).answer).toBeUndefined();
    // Reminding finds nobody, and says so to the desk.
    await remindHolder(world)(
      visitBy(desk, {
        method: "POST",
        params: { id: anId("n", 1) },
        form: new URLSearchParams({ form: formIdOf(await world.nomination(1)) }),
      }),
    );
    expect(mails("review-recused")).toEqual(["desk"]);
  });

  it("is not for whoever wrote the dossier and has left the cooperative since", async () => {
    await world.nominate(1);
    const nomination = await world.nomination(1);
    const actor = { kind: "person", role: "officer", organisationId: "htx-po-ko" } as const;
    await world.nominations.save({
      before: nomination,
      after: nomination,
      events: [
        {
          kind: "described",
          at: world.clock.now(),
          facts: {},
          actor: { ...actor, personId: "lan" },
        },
      ],
    });
    expect((await approve("lan")).status).toBe(410);
  });

  it("is not judged for the nation by whoever judged it for the province", async () => {
    await world.nominate(1);
    await approve("lan");
    await seated("lan", "desk", nationalAllianceId);
    await seated("binh", "desk", nationalAllianceId);
    const second = { nominationId: anId("n", 1), current: 1, visit: 2, taskToken: "two" };
    await openStage(world)(second);
    expect(mails("daily").toSorted()).toEqual(["binh", "desk", "lan"]);
  });

  it("leaves a provincial reviewer the own province", async () => {
    await world.nominate(1);
    expect((await approve("lan")).status).toBe(303);
  });
});
