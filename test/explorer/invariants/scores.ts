import type { Nomination } from "#schemas/nominations/nomination.ts";
import { textOf } from "../forms/page.ts";
import { findPerson, groupOf } from "../world/directory.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";

const describe = (criteria: readonly { name: string; most: number }[]) =>
  criteria.map(({ name, most }) => `${name} (${most})`).join(", ");

/** A submitted score fits its own lines, the scale of its group and the page that shows it. */
export function watchScores(world: World) {
  /** The groups on whose scale a dossier was submitted. */
  const used = new Set<string | undefined>();
  return async (changes: readonly Change[]) => {
    for (const change of changes) {
      checkCorrection(world, change);
      const { kind, before, after } = change;
      if (kind === "nomination" && after.state === "in-stage" && after.scoreSheet) {
        checkPoints(world, after);
        if (before?.state === "in-stage") continue;
        used.add(checkScale(world, after));
        await checkPage(world, after);
      }
      const isReplaced = kind === "scale" && before && describe(before.criteria) !== describe(after.criteria);
      if (isReplaced && used.has(`${after.clusterId} ${after.year}`))
        world.fail("scores fit their scale", "replaced", `The scale of ${after.clusterId} was replaced after its use`);
    }
  };
}

/** No vote or meeting takes a dossier whose score is being corrected, and none sees a score change afterwards. */
function checkCorrection(world: World, { kind, before, after }: Change) {
  const { records } = world;
  const fail = (key: string, id: string) => {
    world.fail("a score stands once it decides", key, `${id}: ${key}`);
  };
  const listed = [
    ...(kind === "session" && !before ? after.candidates : []),
    ...(kind === "meeting" && after.state === "waiting" && before?.state === "draft" ? after.entries : []),
  ];
  for (const { nominationId } of listed)
    if (records.find("nomination", nominationId)?.proposedScore) fail("listed while a correction waits", nominationId);

  if (kind !== "nomination" || before?.appraisedScore === undefined) return;
  if (after.proposedScore && after.state !== "in-stage") fail("a correction outlives its stage", after.id);

  const isCorrected = before.appraisedScore !== after.appraisedScore && before.visit === after.visit;
  const lists = [
    ...records.all("session").flatMap(({ state, candidates }) => (state === "cancelled" ? [] : candidates)),
    ...records.all("meeting").flatMap(({ state, entries }) => (state === "draft" ? [] : entries)),
  ];
  if (isCorrected && lists.some(({ nominationId }) => nominationId === after.id)) fail("corrected late", after.id);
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

/** Returns the group and year of the scale, if there is one. */
function checkScale(world: World, { id, seasonId, ownerId, allianceId, scoreSheet }: Nomination) {
  const season = world.records.find("season", seasonId);
  const group = groupOf(world, season?.allianceId === undefined ? allianceId : ownerId);
  const clusterId = group?.id;
  const scale = world.records
    .all("scale")
    .find((one) => one.clusterId === clusterId && one.allianceId === group?.allianceId && one.year === season?.year);
  if (!scoreSheet || !scale) return undefined;
  const scored = describe(scoreSheet.lines.map(({ criterion }) => criterion));
  if (scored !== describe(scale.criteria))
    world.fail(
      "scores fit their scale",
      "scale",
      `${id} is scored on ${scored}, but ${clusterId} has ${describe(scale.criteria)}`,
    );
  return `${clusterId} ${scale.year}`;
}

async function checkPage(world: World, { id, ownerId, scoreSheet }: Nomination) {
  const officer = findPerson(world, `officer@${ownerId}`);
  const browser = officer && (await world.browsers.signIn(officer));
  if (!browser) return;
  const text = textOf((await browser.open(`/nominations/${id}/scores`)).main);
  const missing = scoreSheet?.lines.find(({ criterion }) => !text.includes(criterion.name));
  if (missing)
    world.fail("scores fit their scale", "page", `The scores page of ${id} lacks “${missing.criterion.name}”`);
}
