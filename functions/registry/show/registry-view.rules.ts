import type { SigningForm } from "../../../schemas/catalogue/signing-forms.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import {
  type Campaign,
  type Cluster,
  type Organisation,
  RoleName,
  type Season,
} from "../../../schemas/registry.ts";
import type { SeatProposal } from "../../../schemas/seat-change.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { bareName } from "../../../schemas/values/plain-text.ts";
import type { SetupTask } from "./setup.rules.ts";

/** What the registry shows on a day. */
export type RegistryView = {
  readonly frame: Frame;
  readonly day: LocalDate;
  readonly roles: readonly ListedRole[];
  /** Others fit, too, and were not read. */
  readonly moreRoles: boolean;
  readonly filter: RoleFilter;
  /** The viewer may hand roles over. */
  readonly mayHandOver: boolean;
  readonly year: number;
  readonly years: readonly number[];
  readonly clusters: readonly Cluster[];
  /** Those of the year before that the year lacks. */
  readonly notYet: readonly Cluster[];
  readonly bodies: readonly Organisation[];
  readonly seasons: readonly Season[];
  readonly campaigns: readonly Campaign[];
  /** Those that were entered by hand. */
  readonly regulations: readonly VoteRegulation[];
  /** What an administrator still has to do in a new system. */
  readonly setup: readonly SetupTask[];
  /** What has just been done. */
  readonly said: "appointed" | "corrected" | "days" | "ended" | "season" | "withdrawn" | undefined;
  /** A role has just been handed over. */
  readonly handedOver: HandedOver | undefined;
  /** Changes of deciding roles that wait for a second person. */
  readonly proposals: readonly {
    readonly proposal: SeatProposal;
    readonly fromName?: string | undefined;
  }[];
  /** Who may agree to the one that was sent just now. */
  readonly proposed: readonly string[] | undefined;
};

/** To whom a role went, and what became of the work that waited for it. */
export type HandedOver = {
  readonly name: string;
  /** How many nominations were mailed about, and how many were not. */
  readonly asked: number;
  readonly left: number;
};

/** One seat as the registry lists it. */
export type ListedRole = {
  readonly role: RoleName;
  readonly organisationId: string;
  readonly organisation: string;
  readonly personId: string;
  readonly person: string;
  readonly email: string;
  readonly from: string;
  readonly signsAs?: SigningForm | undefined;
};

/** How the list of roles is narrowed; an empty text does not narrow. */
export type RoleFilter = { readonly search: string; readonly role: RoleName | "" };

/** Reads a filter from a query; what it does not know does not narrow. */
export const readRoleFilter = (query: URLSearchParams): RoleFilter => {
  const { data: role } = RoleName.safeParse(query.get("role"));
  return { search: (query.get("q") ?? "").slice(0, 80), role: role ?? "" };
};

/** Whether a seat is looked for, by its body or its holder, with or without marks. */
export const fitsRoleFilter = (
  { role, organisation, person, email }: ListedRole,
  filter: RoleFilter,
): boolean =>
  (filter.role === "" || filter.role === role) &&
  bareName(`${organisation} ${person} ${email}`).includes(bareName(filter.search));
