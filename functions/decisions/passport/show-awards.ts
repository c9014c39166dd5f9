import { Slug } from "../../../schemas/primitives.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { pastAwardsOf, readLines } from "../../nominations/past-awards.ts";
import { lineOf } from "../../../schemas/rules/award-history.rules.ts";
import { PassportPage } from "./passport.page.tsx";

const dependencies = [providers.clock, providers.drawCode, providers.publicUrl, providers.registry];

/** What a unit was awarded under all its names, for anybody; awards of its people are theirs. */
export const showAwards =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, params }: Pick<Visit, "frame" | "params">): Promise<Reply> => {
    const id = Slug.safeParse(params["unit"]);
    const line = id.success ? lineOf(id.data, await readLines(world)([id.data])) : [];
    const [unit, ...before] = line;
    if (!unit) throw new NotFound("unit");
    const nominee = { kind: "collective", name: unit.name, organisationId: unit.id } as const;
    const address = `${world.publicUrl}/units/${unit.id}/awards`;
    return show(
      PassportPage({
        frame,
        unit,
        before,
        address,
        awards: await pastAwardsOf(world)(nominee),
        day: dayOf(world.clock.now()),
        code: world.drawCode(address),
      }),
    );
  };

export const handler = page({
  name: "show-awards",
  for: "everyone",
  run: inject(dependencies, showAwards),
});
