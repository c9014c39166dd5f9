// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, type BlocFixture, blocFixture, range } from "#test/support/bloc-fixture.ts";
import { visitNational } from "#test/support/one-province.ts";
import { readBoardRow } from "#test/support/stated-turns.ts";

let deps: BlocFixture;
beforeEach(async () => {
  deps = await blocFixture({ units: 5, blocs: [aBloc(1, range(1, 5))] });
  await deps.nominate(1);
  await deps.openVote("lan", [1]);
});
afterEach(() => deps.close());

it("gives the closing day of a bloc's vote where a national board names its stalled dossier", async () => {
  const invitations = deps.mails.filter(({ kind }) => kind === "ballot-asked");
  for (const { id } of invitations) await deps.mailRecords.markBounced(id);
  await sweepDeadlines(deps);

  const { body } = await showDesk(deps, visitNational("admin"));
  expect(readBoardRow(parse(String(body)), anId("n", 1))?.due).toBe("16/10/2022");
});
