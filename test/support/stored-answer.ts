import { applyAnswer, buildAnswer, startWriteBudget } from "#functions/submissions/answers/apply-answer.ts";
import { type AwardCode, type NomineeKind } from "#schemas/catalogue/awards.ts";
import { anAcceptedFile } from "./a-nomination.ts";
import { anId } from "./a-session.ts";
import type { StoredFixture } from "./stored-fixture.ts";

type Entry = {
  readonly name: string;
  readonly kind: NomineeKind;
  readonly unit: string;
  readonly award: AwardCode;
  /** Absent while no answer names the entry. */
  readonly answer?: AwardCode | "refused";
};

type Paper = {
  readonly number: number;
  readonly allianceId: string;
  readonly seasonId: string;
  readonly year: number;
  readonly kind?: "decision" | "proposal";
  readonly answeredOn: string;
  readonly listSource?: { readonly key: string; readonly versionId: string };
};

const sha256 = "0".repeat(64);
const file = {
  name: "ban-ky.pdf",
  type: "pdf",
  mediaType: "application/pdf",
  key: "k",
  versionId: "v",
  sha256,
} as const;

/** Stores a sent submission without dossiers, and records its answer as the product does. */
export async function storeAnsweredSubmission(
  deps: StoredFixture,
  { answeredOn, kind = "proposal", ...paper }: Paper,
  entries: readonly Entry[],
) {
  const at = deps.clock.now();
  const actor = {
    kind: "person",
    personId: "lan",
    role: "reviewer",
    organisationId: paper.allianceId,
  } as const;
  const sent = await deps.submissions.save({
    ...paper,
    id: anId("t", paper.number),
    kind,
    issuer: "Liên minh",
    date: answeredOn,
    signer: { name: "Y Lan", signsAs: "own" },
    entries: entries.map(({ name, kind: nomineeKind, unit, award }) => ({
      name,
      award,
      nominee: { kind: nomineeKind, organisationId: unit },
    })),
    ...(kind === "proposal" && { addressee: "Cơ quan xét tặng" }),
    contentHash: sha256,
    drawn: file,
    state: "issued",
    issue: { at, by: actor, through: "session", signed: [file], certificates: [], minutes: [] },
    createdAt: at,
    version: 0,
  });
  const answer = await buildAnswer(deps, sent, {
    actor,
    number: `${paper.number}/QĐ`,
    date: answeredOn,
    issuer: "Cơ quan xét tặng",
    scan: [anAcceptedFile(sent.id, "evidence")],
    outcomes: entries.flatMap(({ answer: award }, entry) =>
      award === undefined ? [] : { entry, award: award === "refused" ? undefined : award },
    ),
  });
  await applyAnswer(
    deps,
    await deps.submissions.save({ ...sent, answeredEntries: answer.outcomes.length }, [], answer),
    answer,
    startWriteBudget(deps),
  );
  return answer;
}
