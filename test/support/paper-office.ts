import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { askToConfirm } from "#functions/nominations/achievement-report/assisted-writing/ask-to-confirm.handler.ts";
import { digestPaperCopy } from "#functions/nominations/achievement-report/assisted-writing/paper-copy.rules.ts";
import { describeNomination } from "#functions/nominations/achievement-report/describe-nomination.handler.ts";
import { listConfirmableFacts } from "#functions/nominations/achievement-report/writing.rules.ts";
import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { submitNomination } from "#functions/nominations/submit/submit-nomination.handler.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { StageOutcome } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { anAcceptedFile } from "./a-nomination.ts";
import { aProvincialSeason, provincialRegistry } from "./a-provincial-season.ts";
import { anId } from "./a-session.ts";
import { moveFor } from "./answer-stage.ts";
import { deskFixture } from "./desk-fixture.ts";
import { secondReviewer, secondReviewerFile, visitProvince } from "./one-province.ts";
import { parsePage } from "./page-reader.ts";
import { signedInAs } from "./sample-registry.ts";

export const [lan, mai, admin] = [signedInAs("lan"), secondReviewer, signedInAs("admin")];

/** Kon Tum's office, in which Lan and Mai review, with the steps of one paper dossier. */
export async function paperOffice(season: Partial<Season> = {}) {
  const deps = await deskFixture(provincialRegistry);
  await deps.importRegistryFile({ ...secondReviewerFile, seasons: [aProvincialSeason(season)] });
  const id = anId("n", 1);
  const visit = (who: Viewer, form?: Record<string, string>) => visitProvince(who, { params: { id }, form });
  const read = () => deps.nomination(1);
  const show = async (who: Viewer) => parsePage(await showDossier(deps, visit(who)));
  const edit = (who: Viewer, form: Record<string, string>) => describeNomination(deps, visit(who, form));
  const listFacts = async () => listConfirmableFacts(await read(), await deps.nominations.listFiles(id), deps.hasher);
  const next = async (step = 0) => {
    const { current, visit: last } = await read();
    return { nominationId: id, current: current + step, visit: last + 1, taskToken: `token-${last}` };
  };
  const answer = async (who: Viewer, outcome: StageOutcome) =>
    recordAnswerAndResume(deps, {
      nominationId: id,
      visit: (await read()).visit,
      move: moveFor(outcome, { stage: "province-review" }),
      actor: actorFromSeat(who.seats[0]!),
    });
  const start = (who: Viewer, form: Record<string, string> = {}) => {
    const defaults = { id, unit: "htx-kon-tum", season: aProvincialSeason().id, award: "MERIT_PROVINCE" };
    return startNomination(
      deps,
      visit(who, { ...defaults, who: "person", personName: "Lê Văn An", position: "Giám đốc", ...form }),
    );
  };
  return {
    deps,
    id,
    visit,
    read,
    show,
    edit,
    start,
    listFacts,
    write: async (who: Viewer, form?: Record<string, string>) => {
      await start(who, form);
      await edit(who, { nomineeName: "Lê Văn An", achievements: "Doanh thu 2 tỷ.", earlierAwards: "" });
      const before = await read();
      const files = getAward(before.award).required.map((slot) => anAcceptedFile(id, slot));
      await deps.nominations.save({ before, after: before, events: [], files });
    },
    declare: async (who: Viewer, seen?: string) =>
      askToConfirm(
        deps,
        visit(who, { onPaper: seen ?? digestPaperCopy(deps.hasher, await read(), await listFacts()) }),
      ),
    takeOver: async (who: Viewer, from?: string) =>
      parsePage(await askToConfirm(deps, visit(who, { takeOver: from ?? (await show(who)).hidden("takeOver") }))),
    submit: async (who: Viewer) => {
      const reply = await submitNomination(deps, visit(who, { seen: String((await read()).version) }));
      if ((await read()).state === "in-stage") await openStage(deps, await next());
      return parsePage(reply);
    },
    approve: async (who: Viewer) => {
      await answer(who, { outcome: "advanced" });
      await openStage(deps, await next(1));
    },
    giveBack: async (who: Viewer) => {
      await answer(who, { outcome: "returned", reasons: [{ reason: "Xin sửa nội dung." }] });
      await awaitRevision(deps, await next());
    },
    listTasks: async (who: Viewer) => (await loadTasks(deps, who)).rows.map(({ kind }) => kind),
  };
}
