import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import { textOf } from "../forms/page.ts";
import { findPerson } from "../world/directory.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";

const describe = (criteria: readonly { name: string; most: number }[]) =>
  criteria.map(({ name, most }) => `${name} (${most})`).join(", ");

/** A submitted score fits its own lines, the scale of its group and the page that shows it. */
export async function checkScores(world: World, changes: readonly Change[]) {
  for (const { kind, before, after } of changes) {
    if (kind === "nomination" && after.state === "in-stage" && after.scoreSheet) {
      checkPoints(world, after);
      if (before?.state === "in-stage") continue;
      checkScale(world, after);
      await checkPage(world, after);
    }
    if (kind === "scale" && before && describe(before.criteria) !== describe(after.criteria))
      for (const nomination of world.records.all("nomination"))
        if (nomination.state === "in-stage" && nomination.clusterId === after.clusterId)
          checkScale(world, nomination);
  }
}

function checkPoints(world: World, { id, scoreSheet }: Nomination) {
  for (const { criterion, self, checked, appraised } of scoreSheet?.lines ?? []) {
    const points = [self.points ?? Infinity, checked?.points ?? 0, appraised?.points ?? 0];
    if (Math.max(...points) > criterion.most)
      world.fail(
        "scores fit their scale",
        "points",
        `${id} has ${points.join("/")} points for ${describe([criterion])}`,
      );
  }
}

function checkScale(world: World, { id, seasonId, clusterId, scoreSheet }: Nomination) {
  const year = world.records.find("season", seasonId)?.year;
  const scale = world.records
    .all("scale")
    .find((one) => one.clusterId === clusterId && one.year === year);
  if (!scoreSheet || !scale) return;
  const scored = describe(scoreSheet.lines.map(({ criterion }) => criterion));
  if (scored !== describe(scale.criteria))
    world.fail(
      "scores fit their scale",
      "scale",
      `${id} is scored on ${scored}, but ${clusterId} has ${describe(scale.criteria)}`,
    );
}

async function checkPage(world: World, { id, ownerId, scoreSheet }: Nomination) {
  const officer = findPerson(world, `officer@${ownerId}`);
  const browser = officer && (await world.browsers.signIn(officer));
  if (!browser) return;
  const text = textOf((await browser.open(`/nominations/${id}/scores`)).main);
  const missing = scoreSheet?.lines.find(({ criterion }) => !text.includes(criterion.name));
  if (missing)
    world.fail(
      "scores fit their scale",
      "page",
      `The scores page of ${id} lacks “${missing.criterion.name}”`,
    );
}
