import { chainStart } from "../../schemas/values/audit-chain.ts";
import type { Slot } from "../../schemas/catalogue/slots.ts";
import type { AcceptedFile } from "../../schemas/dossier.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import { anId } from "./a-session.ts";

const at = "2022-10-03T02:00:00.000Z";

/** A draft for a flag, as the form makes it. */
export const aDraft = (more: Partial<Nomination> = {}): Nomination => ({
  id: anId("n", 1),
  seasonId: "nam-2022",
  award: "FLAG_VCA",
  ownerId: "htx-po-ko",
  allianceId: "lm-kon-tum",
  nominee: { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" },
  province: "Kon Tum",
  clusterId: "tay-nguyen",
  achievements: "",
  earlierAwards: "",
  state: "draft",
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
  chainHead: chainStart,
  ...more,
});

/** A nomination that stands in the first of these stages since a moment, before its holder. */
export const aWaiting = (
  since: string,
  stages: readonly StageRecord["stage"][],
  more: Partial<Nomination>,
): Nomination =>
  aDraft({
    state: "in-stage",
    visit: 1,
    since,
    createdAt: since,
    updatedAt: since,
    route: stages.map((name) => ({ name, secondsToAnswer: 1000 })),
    achievements: "Doanh thu tăng 20 %.",
    dossierVersion: 1,
    dossierHash: "e".repeat(64),
    ...more,
  });

/** The wait of a nomination in its stage, for which its workflow gave a token. */
export const itsStage = (
  { id, visit, route, current, holder, since, due }: Nomination,
  kind: StageRecord["kind"],
): StageRecord => ({
  nominationId: id,
  visit,
  kind,
  stage: route[current]!.name,
  holder: holder!,
  openedAt: since,
  due: due ?? "2022-11-30T16:59:59.999Z",
  escalations: 0,
  version: 0,
  taskToken: `token of ${id}`,
});

/** The five papers that a flag needs. */
export const flagPapers: readonly Slot[] = [
  "submission-letter",
  "achievement-report",
  "minutes",
  "score-sheet",
  "tax-confirmation",
];

let fileNumber = 0;

/** A file that passed its check. */
export const anAcceptedFile = (
  nominationId: string,
  slot: Slot,
  { id = anId("f", (fileNumber += 1)), ...more }: Partial<AcceptedFile> = {},
): AcceptedFile => ({
  id,
  nominationId,
  slot,
  name: `${slot}.pdf`,
  size: 1200,
  receivedAt: at,
  state: "accepted",
  type: "pdf",
  mediaType: "application/pdf",
  sha256: "a".repeat(64),
  pages: 1,
  versionId: "v1",
  removed: false,
  key: `dossiers/${nominationId}/${id}`,
  ...more,
});
