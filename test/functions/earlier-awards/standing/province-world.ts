import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { AwardCode, NomineeKind } from "#schemas/catalogue/awards.ts";
import { mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { submissionFixture } from "#test/functions/submissions/submission-fixture.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

type Fields = Readonly<Record<string, string>>;

export type ProvinceWorld = Awaited<ReturnType<typeof createProvinceWorld>>;

export const unitId = "htx-po-ko";

export function ask(who: string, query = "", params: Fields = {}, fields?: Fields) {
  const viewer = signedInAs(who);
  const posted = fields && { method: "POST" as const, form: new URLSearchParams(fields) };
  const request = aSignedInRequest(viewer, { query: new URLSearchParams(query), params, ...posted });
  return { ...request, seat: viewer.seats[0]! };
}

export function idOf({ status, headers }: Reply): string {
  if (status !== 303) throw new Error(`The form was answered with status ${status}`);
  return headers!["location"]!.split("/").at(-1)!;
}

/** Kon Tum's office, in which Lan files papers and the desk is her second person. */
export async function createProvinceWorld(intercept?: DatabaseInterceptor) {
  const deps = await submissionFixture(intercept);
  let dossierCount = 0;

  /** Files a paper on one dossier for each name. The names must be in the paper's order. */
  async function filePaper(
    award: AwardCode,
    names: readonly string[],
    number: string,
    nomineeKind: NomineeKind = "individual",
  ) {
    const ids: string[] = [];
    for (const name of names) {
      dossierCount += 1;
      const nominee = {
        kind: nomineeKind,
        name,
        ...(nomineeKind === "individual" && { position: "Kế toán" }),
        organisationId: unitId,
      };
      ids.push((await deps.saveAtDispatch({ id: anId("n", dossierCount), nominee, award })).id);
    }
    const kind = award === "COMMENDATION" ? "decision" : "proposal";
    const heading = { number, date: "10/10/2022", signer: "Trần Bình", signsAs: "own", addressee: "Tỉnh" };
    const fields = [...Object.entries(heading), ...ids.map((id): [string, string] => ["listed", id])];
    const query = `?alliance=lm-kon-tum&season=${aProvincialSeason().id}&kind=${kind}`;
    const paperId = idOf(await deps.request("lan", query, { fields }));
    await deps.uploadScan(paperId, "submission-letter");
    idOf(await deps.request("lan", paperId, { fields: { how: "scan" } }));

    // The workflow would close them.
    for (const before of await deps.nominations.findMany(ids))
      await deps.nominations.save({ before, after: { ...before, state: "closed", ending: "proposed" }, events: [] });
    return { paperId, ids };
  }

  /** Files a decision on a typed list, whose names have no dossiers. */
  async function fileList(lines: readonly string[], number: string) {
    const fields = { number, date: "10/10/2022", signer: "Trần Bình", signsAs: "own", lines: lines.join("\n") };
    const paperId = idOf(await deps.request("lan", `?commend=${aProvincialSeason().id}`, { fields }));
    await deps.uploadScan(paperId, "submission-letter");
    idOf(await deps.request("lan", paperId, { fields: { how: "scan" } }));
    return paperId;
  }

  const answer = (who: string, id: string, action: string, fields: Fields = {}) =>
    answerEntry(deps, ask(who, "", { id }, { action, reason: "Không có tên trong văn bản", ...fields }));
  const findLine = async (paperId: string, line: number) =>
    mapAnsweredLines(await deps.submissions.listAnswers(paperId)).get(line)!;

  /** Posts the correction of a line. A field that is not given stays as the form offers it. */
  async function enterCorrection(paperId: string, line: number, changes: Fields) {
    const { name, granted } = await findLine(paperId, line);
    const request = (fields?: Fields) =>
      enterAward(deps, ask("lan", `submission=${paperId}&line=${line}`, { unit: unitId }, fields));
    const form = parsePage(await request());
    const paper = { number: form.hidden("number"), date: form.hidden("date") };
    return request({ name, award: granted!.award, ...paper, reason: "Gõ nhầm", whose: "own", ...changes });
  }

  async function sendCorrection(paperId: string, line: number, changes: Fields) {
    const id = idOf(await enterCorrection(paperId, line, changes));
    idOf(await answer("lan", id, "send"));
    return id;
  }

  return {
    deps,
    filePaper,
    fileList,
    answer,
    findLine,
    enterCorrection,
    sendCorrection,
    findEntryId: async (paperId: string, line: number) => (await findLine(paperId, line)).granted!.earlierAwardId,
    correct: async (paperId: string, line: number, changes: Fields) => {
      deps.setNow(addSeconds(deps.clock.now(), 60));
      const id = await sendCorrection(paperId, line, changes);
      idOf(await answer("desk", id, "confirm"));
      return id;
    },
  };
}
