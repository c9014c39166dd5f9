import type { Bilingual } from "../../primitives.ts";
import type { SeasonKind } from "../../registry/registry.ts";
import type { Slot } from "../documents/slots.ts";
import type { AwardGrantor } from "../grantors.ts";
import type { StageName } from "../stages.ts";

export type NomineeKind = "collective" | "individual";

/**
 * How documents word the award. A `title` is its name in quotation marks. Any other award is an object (`as`), which
 * the certificate prints in large letters above the inscription.
 */
type Conferral = "title" | { readonly as: string; readonly inscription?: string };

/** The definition of an award: eligible nominees, routes, required documents and signatory. */
export type Award = {
  /** The current name. Documents print the name of their day: see `awardNameOn`. */
  readonly name: Bilingual;
  /** Who decides. Only the national Alliance's decisions are made in this system, unless `grantedAs` is set. */
  readonly grantor: AwardGrantor;
  /** The national award that this row asks for on paper. Read it through the function `grantedAs`. */
  readonly grantedAs?: string;
  readonly conferred: Conferral;
  /** The citation that documents use for recipients. An annual season appends its year. */
  readonly merits: string;
  readonly for: readonly NomineeKind[];
  /** The dossier slots that must be filled. */
  readonly required: readonly Slot[];
  readonly optional: readonly Slot[];
  readonly routes: Readonly<Record<SeasonKind, readonly StageName[]>>;
  /** The body named in the authority line and the signature block. */
  readonly signedFor: "executive-committee" | "chairman";
  /** A lifetime award: granted only once, and documents name no year. */
  readonly once: boolean;
  /** A prerequisite award that the nominee must have received for this many consecutive years. */
  readonly follows?: { readonly award: string; readonly years: number };
  /** Subject to a quota per cluster. */
  readonly perCluster: boolean;
  /** The award that a bloc's next ranks are proposed for. Read it through `runnerUpOf`. */
  readonly runnerUp?: string;
  /** An annual award that requires a pledge for the year's campaign, if one was open. */
  readonly pledged: boolean;
  /** The percentage of votes that the decrees require. If absent, more than half. */
  readonly passingPercent?: number;
  /** Council members answer on each nominee, however long the ballot is. */
  readonly forbidsGroupAnswer?: true;
};

const collectiveSlots: readonly Slot[] = [
  "submission-letter",
  "achievement-report",
  "minutes",
  "score-sheet",
  "tax-confirmation",
];
export const individualSlots: readonly Slot[] = ["submission-letter", "achievement-report", "minutes"];

export const clusterRoute: readonly StageName[] = [
  "province-review",
  "cluster-vote",
  "appraisal",
  "council-vote",
  "decision",
];
const councilRoute: readonly StageName[] = ["province-review", "appraisal", "council-vote", "decision"];
const directRoute: readonly StageName[] = ["province-review", "appraisal", "decision"];

export const excellentMerits = "đã có thành tích xuất sắc trong phong trào thi đua";

export const defineAward = ({
  vi,
  en,
  annual = councilRoute,
  ...definition
}: { readonly vi: string; readonly en: string; readonly annual?: readonly StageName[] } & Pick<
  Award,
  "for" | "conferred" | "merits"
> &
  Partial<Omit<Award, "name">>): Award => ({
  name: { vi, en },
  grantor: "national-alliance",
  required: definition.for.includes("collective") ? collectiveSlots : individualSlots,
  optional: ["evidence"],
  routes: { annual, thematic: councilRoute, "ad-hoc": directRoute },
  signedFor: "chairman",
  once: false,
  perCluster: false,
  pledged: definition.conferred === "title",
  ...definition,
});
