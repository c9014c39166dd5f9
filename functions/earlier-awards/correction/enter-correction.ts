import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import {
  findSenderSeat,
  loadOwnSubmission,
  selectSenderSeats,
} from "#functions/nominations/province-submission/sender.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { grantedAs } from "#schemas/catalogue/awards.ts";
import { isOpenEntry, isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { correctionPath } from "#schemas/routes/correction-path.ts";
import { routes } from "#schemas/routes/routes.ts";
import { mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { isSamePaper, paperIfDifferent } from "#schemas/submissions/submission-reference.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { earlierAwardMessages } from "../earlier-awards.messages.ts";
import { findRecordedDuplicate, loadUnitAccess } from "../load-entries.ts";
import { correctionMessages } from "./correction.messages.ts";
import { CorrectionPage } from "./correction.page.tsx";
import { correctionForm } from "./correction.rules.ts";

type CorrectionDeps = Pick<Deps, "clock" | "earlierAwards" | "hasher" | "registry" | "submissions">;
type CorrectionRequest = SignedInRequest<{ unit: string }>;

/** Saves the correction of one line of a recorded paper as a draft entry, with that paper's scan. */
export function enterCorrection(deps: CorrectionDeps, request: CorrectionRequest): Promise<Reply> {
  const { pageContext, viewer, method } = request;
  const { language } = pageContext;
  return retryOnConflict(async () => {
    const { unit, submission, listed, nominee, year, line } = await loadLine(deps, request);
    const entries = await deps.earlierAwards.listByOrganisation(unit.id);
    const earlier = entries.filter(
      ({ corrects }) => corrects?.submissionId === submission.id && corrects.line === line.entry,
    );
    const open = earlier.find(isOpenEntry);
    if (open && method === "GET") return seeOther(routes.earlierAward(open.id));
    const old = entries.find(({ id }) => id === line.granted?.earlierAwardId);
    const { answer } = line;
    const messages = correctionMessages[language];
    return serveForm(request, {
      form: correctionForm(language, { submission, listed, line }, toLocalDate(deps.clock.now())),
      defaults: {
        name: line.name,
        award: line.granted?.award ?? listed.award,
        number: answer.number,
        date: answer.date,
      },
      render: (form) => CorrectionPage({ unit, submission, line, form, openId: open?.id }),
      save: async ({ name, award, reason, number = answer.number, date = answer.date }) => {
        const isRepeated = open?.nominee === name && open.corrects?.award === award && open.entered.reason === reason;
        if (isRepeated && isSamePaper(open, { number, date })) return routes.earlierAward(open.id);
        if (open) return { errors: { name: messages.alreadyOpen }, status: 409 };
        if (
          old &&
          !isVoided(old) &&
          name === line.name &&
          award === line.granted?.award &&
          isSamePaper(answer, { number, date })
        )
          return { errors: { name: messages.unchanged } };
        const { issuer, scan } = answer;
        const before = {
          name: line.name,
          ...(old && { award: line.granted?.award, entryId: old.id }),
          ...paperIfDifferent(answer, { number, date }),
        };
        const entry: EarlierAward = {
          // Two corrections that are entered at once get one id, so only one is saved.
          id: `e-${deps.hasher(`correction ${submission.id} ${line.entry} ${earlier.length}`).slice(0, 16)}`,
          organisationId: unit.id,
          nomineeKind: nominee.kind,
          nominee: name,
          ...(nominee.namesake !== undefined && { namesake: nominee.namesake }),
          award: grantedAs(award),
          year,
          number,
          date,
          issuer,
          files: scan,
          state: "draft",
          corrects: { submissionId: submission.id, line: line.entry, award, before },
          entered: { by: viewer.person, at: deps.clock.now(), reason },
          version: 0,
        };
        const duplicate = await findRecordedDuplicate(deps, entry, entries);
        if (duplicate) {
          const { errors } = earlierAwardMessages[language];
          return { errors: { name: errors.duplicate(pastAwardTitle(duplicate, language), duplicate.year) } };
        }
        await deps.earlierAwards.save(entry);
        return routes.earlierAward(entry.id);
      },
    });
  });
}

/** Throws `NotFound` unless the viewer may record the paper's answers, and the line's answer is fully recorded. */
async function loadLine(deps: CorrectionDeps, { viewer, params, query }: CorrectionRequest) {
  const seats = selectSenderSeats(viewer.seats);
  const [{ unit }, { submission }] = await Promise.all([
    loadUnitAccess(deps, viewer, params.unit),
    loadOwnSubmission(deps, { params: { id: query.get("submission") ?? "" }, seats }),
  ]);
  const { id, entries, year } = submission;
  const index = Number(/^\d+$/u.exec(query.get("line") ?? "")?.[0]);
  const listed = entries[index];
  const line = mapAnsweredLines(await deps.submissions.listAnswers(id)).get(index);
  if (listed?.nominee?.organisationId !== unit.id || line?.answer.state !== "recorded" || year === undefined)
    throw new NotFound(`Submission ${id} has no such line with a recorded answer`);
  return { unit, submission, listed, nominee: listed.nominee, year, line };
}

/** Returns the form's address for an entry's line, if the viewer may correct that line now. */
export async function findCorrectionPath(
  deps: Pick<Deps, "clock" | "registry" | "submissions">,
  viewer: Viewer,
  entry: EarlierAward,
): Promise<string | undefined> {
  const { id, source, corrects, replacedBy } = entry;
  const submissionId = (source ?? corrects)?.submissionId;
  if (submissionId === undefined || replacedBy !== undefined || (corrects && isOpenEntry(entry))) return undefined;
  const [submission, answer] = await Promise.all([
    deps.submissions.find(submissionId),
    source && deps.submissions.findAnswer(submissionId, source.answerId),
  ]);
  if (!submission || answer?.state === "recording") return undefined;
  const line = corrects?.line ?? answer?.outcomes.find(({ granted }) => granted?.earlierAwardId === id)?.entry;
  const seat = await findSenderSeat(deps, selectSenderSeats(viewer.seats), submission);
  return seat && line !== undefined ? correctionPath(submission, line) : undefined;
}
