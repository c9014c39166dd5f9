import * as providers from "../../adapters/providers.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden, StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { reportFailure } from "../../platform/report-failure.ts";
import { rowsOf } from "../desk-rows.ts";
import { giveReview, reviewingSeats } from "../give-review.ts";
import { healNomination } from "../heal-nomination.ts";
import { readReassignment, type SeatChoice } from "../reassign/reassign.rules.ts";
import { remind, votesOver } from "../remind.ts";
import { SeveralPage } from "./several.page.tsx";
import {
  type Chosen,
  chosenAs,
  fitsAct,
  mostAtOnce,
  seatsForAll,
  type SeveralAct,
  severalActIn,
} from "./several.rules.ts";

const dependencies = [
  providers.clock,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.stalls,
];

type Helping = DepsFrom<typeof dependencies>;

/** Several nominations that were ticked on the board: on GET what each would get, on POST one act for all, once. */
export const helpSeveral =
  (world: Helping) =>
  async ({ frame, viewer, method, query, form }: SignedInVisit): Promise<Reply> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const values = (method === "GET" ? query : form).getAll("n").slice(0, mostAtOnce);
    if (values.length === 0) return seeOther("/desk?said=none");
    const chosen = await readChosen(world, values);
    if (chosen.length === 0) return seeOther("/desk?said=changed");
    const voting = await votesOver(world)(chosen.map(({ nomination }) => nomination));
    const act = severalActIn(form.get("act"));
    const choices = act === "reassign" ? await placesFor(world, chosen) : undefined;
    const typed = { act, to: form.get("to") ?? "", reason: form.get("reason") ?? "" };
    const shown = { frame, chosen, sessions: voting, choices, typed };
    if (method === "GET") return show(SeveralPage(shown));
    if (!act) return show(SeveralPage({ ...shown, wrong: ["act"] }), 422);
    // Who may take them all is found out when somebody wants to give them away.
    if (choices && !form.has("to")) return show(SeveralPage(shown));
    const read = choices && readReassignment(form, choices);
    if (read?.outcome === "incomplete")
      return show(SeveralPage({ ...shown, wrong: read.wrong }), 422);

    // What has changed since the page was shown is left alone: sending it twice acts once.
    const same = chosen.filter((one) => values.includes(chosenAs(one)));
    const fit = same.filter((one) => fitsAct(act, one, voting));
    const count =
      act === "remind"
        ? (
            await remind(world)(
              fit.map(({ nomination }) => nomination),
              seat,
            )
          ).count
        : (await fewAtOnce(fit, (one) => helped(world, one, { act, read, by: seat }), 6)).filter(
            Boolean,
          ).length;
    return seeOther(`/desk?said=several&done=${count}&left=${values.length - count}`);
  };

const readChosen = async (world: Helping, values: readonly string[]): Promise<Chosen[]> => {
  const ids = [...new Set(values.map((value) => value.split(" ")[0] ?? ""))];
  const found = (await world.nominations.findMany(ids)).filter(({ state }) => state !== "closed");
  const [rows, stages, known] = await Promise.all([
    rowsOf(world, found, new Map(), world.clock.now()),
    world.nominations.stagesOf(found),
    world.stalls.of(ids),
  ]);
  return rows.map((row) => ({
    ...row,
    stage: stages.find(({ nominationId }) => nominationId === row.nomination.id),
    stall: known.find(({ nominationId }) => nominationId === row.nomination.id),
  }));
};

const placesFor = async (
  world: Helping,
  chosen: readonly Chosen[],
): Promise<readonly SeatChoice[]> =>
  seatsForAll(
    await fewAtOnce(
      chosen.filter((one) => fitsAct("reassign", one, [])),
      async ({ nomination, stage }) =>
        stage ? reviewingSeats(world)(nomination, stage.stage) : [],
    ),
  );

type Help = {
  readonly act: Exclude<SeveralAct, "remind">;
  readonly read: ReturnType<typeof readReassignment> | undefined;
  readonly by: PersonRole;
};

/** Whether it was done; one that somebody else has just changed stays as it is. */
const helped = async (
  world: Helping,
  { nomination, stage }: Chosen,
  { act, read, by }: Help,
): Promise<boolean> => {
  try {
    if (act === "run") {
      await healNomination(world)({ nomination, stage, gaveUp: true });
      await world.stalls.note([{ nominationId: nomination.id, stall: undefined }]);
      return true;
    }
    if (!stage || read?.outcome !== "complete") return false;
    await giveReview(world)(nomination, stage, read, by);
    return true;
  } catch (error) {
    if (error instanceof StaleWrite) return false;
    if (act !== "run") throw error;
    // A workflow that still cannot go on stays on the board.
    reportFailure(error, {
      metric: "ResumeFailures",
      operation: "Restart workflow",
      recordId: nomination.id,
    });
    return false;
  }
};

export const handler = page({
  name: "help-several",
  for: "signed-in",
  run: inject(dependencies, helpSeveral),
});
