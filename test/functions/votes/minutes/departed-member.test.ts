// @module-tag premerge

import { expect, it } from "vitest";
import { drawSessionMinutes } from "#functions/votes/minutes/draw-session-minutes.ts";
import { buildMinutesMembers } from "#functions/votes/minutes/minutes-people.rules.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { renderPages } from "#test/functions/adapters/pdf/render-pages.ts";
import { aBloc, blocFixture, range } from "#test/support/bloc-fixture.ts";

it("says of an absent member whose seat had ended that it had, and counts her as before", async ({
  onTestFinished,
}) => {
  const deps = await blocFixture({ blocs: [aBloc(1, range(1, 9))] });
  onTestFinished(() => deps.close());
  await deps.nominate(2, 71);
  await deps.openVote("can-bo-1", [2]);
  for (const unit of [1, 3, 4, 5, 6, 7]) await deps.cast(unit, [2], () => true);
  const roles = [7, 8].map((unit) => ({ ...deps.viewer(`can-bo-${unit}`).seats[0], until: "2022-10-09" }));
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
  await deps.count();

  const session = (await deps.sessions.find(deps.sessionId))!;
  expect(session.results[0]).toMatchObject({ members: 9, present: 6, departedIds: ["can-bo-8"] });
  const names = { names: new Map(), units: new Map(), chair: undefined, leaderId: undefined, publicUrl: "" };
  const members = buildMinutesMembers({ ...names, session, voted: new Set() });
  expect(members.filter(({ hasDeparted }) => hasDeparted)).toMatchObject([
    { name: deps.viewer("can-bo-8").person.name, presence: "absent" },
  ]);

  const pdf = await drawSessionMinutes(deps, session, () => Promise.resolve({ leaderId: undefined, voted: new Set() }));
  const text = renderPages(pdf)
    .flatMap(({ lines }) => lines.map((line) => line.text.trim()))
    .join(" ");
  expect(text).toMatch(/HTX mẫu 08 Vắng mặt, đã thôi là thành viên trước khi đóng phiên 09 /u);
  expect(text.match(/đã thôi/gu)).toHaveLength(1);
});
