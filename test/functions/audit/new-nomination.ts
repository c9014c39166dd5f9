import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { applyMove } from "#functions/nominations/lifecycle/apply-move.rules.ts";
import { buildDossierVersion } from "#functions/nominations/submit/dossier-version.rules.ts";
import type { NominationStore } from "#functions/ports/nominations/nominations.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { genesisHash } from "#schemas/values/audit-chain.ts";
import { anId } from "#test/support/a-session.ts";

const at = "2022-10-01T01:00:00.000Z";
const actor = { kind: "system" } as const;

/**
 * Stores a nomination that has been drafted, given a file and submitted, and now awaits the
 * council's vote.
 */
export const seedNominationAtCouncil = async (
  { nominations }: { readonly nominations: NominationStore },
  number: number,
  storedFile: Pick<AcceptedFile, "key" | "versionId" | "sha256"> = {
    key: "k",
    versionId: "v",
    sha256: sha256Hex(anId("n", number)),
  },
): Promise<Nomination> => {
  const id = anId("n", number);
  const route = [
    { name: "council-vote", secondsToAnswer: 1000 },
    { name: "decision", secondsToAnswer: 1000 },
  ] as const;
  const organisationId = `htx-${number}`;
  const file: AcceptedFile = {
    id: anId("f", number),
    nominationId: id,
    slot: "achievement-report",
    name: "a.pdf",
    size: 5,
    receivedAt: at,
    state: "accepted",
    type: "pdf",
    mediaType: "application/pdf",
    pages: 1,
    removed: false,
    ...storedFile,
  };
  const drafted = await nominations.save({
    after: {
      id,
      seasonId: "nam-2022",
      award: "FLAG_VCA",
      ownerId: organisationId,
      state: "draft",
      nominee: { kind: "collective", name: `HTX số ${number}`, organisationId },
      allianceId: `lm-${number}`,
      province: `Tỉnh ${number}`,
      achievements: "Tốt",
      earlierAwards: "",
      route: [],
      current: 0,
      visit: 0,
      since: at,
      returnReasons: [],
      dossierVersion: 0,
      createdAt: at,
      updatedAt: at,
      version: 0,
      eventCount: 0,
      chainHead: genesisHash,
    },
    events: [{ kind: "drafted", at, actor, facts: {} }],
    files: [file],
  });
  const next = {
    holder: { role: "council-chair", organisationId: "vca" },
    due: "2022-11-01T16:59:59.999Z",
  } as const;
  const dossier = buildDossierVersion({ nomination: drafted, files: [file], at }, sha256Hex);
  const move = { name: "submit", dossier, route } as const;
  const { after, events } = applyMove({ move, before: drafted, edited: { ...drafted, ...next }, actor, at });
  return nominations.save({
    before: drafted,
    after: { ...after, visit: 1 },
    events: [...events, { kind: "stage-opened", at, actor, facts: { stage: "council-vote" } }],
    dossier,
    stage: {
      nominationId: id,
      visit: 1,
      kind: "vote",
      stage: "council-vote",
      openedAt: at,
      ...next,
      escalations: 0,
      version: 0,
    },
  });
};
