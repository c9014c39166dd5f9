import { expect, it, onTestFinished } from "vitest";
import { listBundleFolders } from "../../../../functions/reports/bundle/bundle-contents.ts";
import { anId } from "../../../support/a-session.ts";
import { aBloc, blocFixture, range } from "../../../support/bloc-fixture.ts";

it("adds the minutes of a bloc's vote once for all its winners", async () => {
  const deps = await blocFixture({ blocs: [aBloc(1, range(1, 6))], units: 6 });
  onTestFinished(deps.close);
  const nominees = [2, 3];
  for (const unit of nominees) await deps.nominate(unit, 90 + unit);
  await deps.openVote("lan", nominees);
  for (const unit of range(1, 6)) await deps.cast(unit, nominees, () => true);
  await deps.count();
  await deps.announce();

  const entries = nominees.map((unit) => ({ nominationId: anId("n", unit), name: "" }));
  const folders = await listBundleFolders(deps, { entries });
  const files = (await Promise.all(folders.map((load) => load()))).flat();
  expect(files.map(({ name }) => name)).toEqual([
    `bien-ban/bien-ban-khoi-thi-dua-so-1-${deps.sessionId}.pdf`,
  ]);
  expect(Buffer.from(await files[0]!.read()).toString("latin1", 0, 5)).toBe("%PDF-");
});
