import { expect, it, onTestFinished } from "vitest";
import { scoreSelf } from "#functions/nominations/scores/score-self.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aBloc, blocFixture, blocSeason } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleCriteria, seedScale, withShownScale } from "./scale-fixture.ts";

const nominee = { kind: "collective", name: "HTX Mẫu 1", organisationId: "mau-1" } as const;
const inBloc = { award: "FLAG_PROVINCE", seasonId: blocSeason.id, ownerId: "mau-1", nominee } as const;

it.each([
  ["khối", "can-bo-1", aDraft(inBloc)],
  ["cụm", "hoa", aDraft()],
])("says that the scale is that of a %s", async (group, officer, draft) => {
  const bloc = aBloc(1, [1, 2, 3]);
  const deps = await blocFixture({ blocs: [bloc], units: 3 });
  onTestFinished(deps.close);
  await seedScale(deps);
  await deps.registry.saveScale(
    { clusterId: bloc.id, allianceId: "lm-kon-tum", year: 2022, criteria: sampleCriteria },
    { actor: { kind: "system" }, facts: {} },
  );
  await deps.nominations.save({ after: draft, events: [] });
  const request = (fields?: Record<string, string>) => deps.request(officer, "/", fields, { id: draft.id });
  expect(parsePage(await scoreSelf(deps, request())).text).toContain(`trong ${group} sẽ kiểm tra`);
  await scoreSelf(deps, await withShownScale(deps, request({ "points-thanh-lap-moi": "60", "points-cung-co": "35" })));
  const { text } = parsePage(await showDossier(deps, request()));
  expect(text).toContain(`thang điểm của ${group};`);
  expect(text).toContain(`Điểm theo thang của ${group}`);
  expect(text).not.toContain("cụm, khối");
});
