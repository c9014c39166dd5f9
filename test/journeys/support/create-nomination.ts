import type { Host } from "#infra/local/host/host.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { buildNominationInput, readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { completeDossier, draftNomination, submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";

/** The nominee: a demo organisation, or a person in it. */
export type NominationOptions = {
  readonly nominee?: string;
  readonly season?: string;
  readonly award?: AwardCode;
  /** An individual's name. Each person can be nominated once. */
  readonly person?: string;
  readonly position?: string;
  readonly merit?: string;
};

/** A nomination created through the officer's pages. */
export type TestNomination = {
  readonly id: string;
  readonly name: string;
  readonly officer: string;
};

export const buildProposal = ({ nominee = "htx-nam-yang", person, ...options }: NominationOptions) => {
  const { season = "dot-xuat-2022", award = "MERIT_CHAIR", position = "Giám đốc" } = options;
  const facts = readDemoNominees().find(({ id }) => id === nominee)!;
  const proposal = buildNominationInput(
    facts,
    season,
    award,
    readSampleDossier(nominee, isNationalAward(award) ? award : "MERIT_CHAIR"),
  );
  const { merit = proposal.merit } = options;
  return person === undefined
    ? { ...proposal, merit }
    : { ...proposal, merit, name: person, person: { name: person, position } };
};

/** Creates a draft nomination with all its attachments. */
export const createDraftNomination = async (
  { url }: Pick<Host, "url">,
  options: NominationOptions,
): Promise<TestNomination> => {
  const proposal = buildProposal(options);
  const id = await draftNomination(url, proposal);
  await completeDossier(url, id, proposal);
  return { id, name: proposal.name, officer: proposal.officer };
};

/** Creates and submits a nomination, then waits until its first holder has been notified. */
export const createSubmittedNomination = async (
  season: Pick<Host, "settled" | "url">,
  options: NominationOptions,
): Promise<TestNomination> => {
  const created = await createDraftNomination(season, options);
  await submitNomination(season.url, created.id, created.officer);
  await season.settled();
  return created;
};

/** Submits a nomination and passes both of its reviews, so that it waits for the council. */
export async function bringToCouncil(host: Pick<Host, "settled" | "url">, person: string): Promise<void> {
  await createSubmittedNomination(host, { season: "bang-khen-2022", person });
  for (const reviewer of [demoUsers.reviewerIn["Gia Lai"], demoUsers.desk]) {
    await reviewByMail(host.url, reviewer, person, { answer: "approve" });
    await host.settled();
  }
}
