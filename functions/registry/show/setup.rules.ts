import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type {
  Cluster,
  Organisation,
  Person,
  PersonRole,
  RoleName,
  Season,
} from "../../../schemas/registry.ts";

/** The registry data from which a new system's setup progress is derived. */
export type SetupState = {
  readonly today: LocalDate;
  /** Current holders of every role except officer, of which there are tens of thousands. */
  readonly holders: readonly { readonly role: PersonRole }[];
  readonly hasOfficer: boolean;
  /** This year's clusters, or last year's until new ones exist. */
  readonly clusters: readonly Cluster[];
  /** The members of those clusters. */
  readonly alliances: readonly Organisation[];
  readonly seasons: readonly Season[];
  /** The administrator viewing the checklist. */
  readonly administrator: Person;
  readonly helpLine: string | undefined;
  /** True if decisions would carry the sample seal. */
  readonly sampleSeal: boolean;
};

/** A setup task to complete before nominations can be accepted and decided. */
export type SetupTask = {
  readonly name:
    | "own-name"
    | "desk"
    | "chairman"
    | "council"
    | "clusters"
    | "alliances"
    | "officers"
    | "seal"
    | "help-line"
    | "season";
  readonly done: boolean;
  readonly href: string;
  /** Names of the alliances that lack a role holder. */
  readonly lacking?: readonly string[];
  /** Number of people still needed, for a task that needs several. */
  readonly missing?: number;
};

const appointUrl = (organisationId: string, ...roles: readonly RoleName[]): string =>
  `/registry/organisations/${organisationId}/people?${roles.map((role) => `role=${role}`).join("&")}`;

/** Returns every setup task in the recommended order, with its status and the URL of its page. */
export const buildSetupTasks = (state: SetupState): readonly SetupTask[] => {
  const { today, holders, clusters, alliances, seasons, administrator } = state;
  const countHolders = (role: RoleName, organisationId?: string) =>
    holders.filter(
      ({ role: seat }) =>
        seat.role === role &&
        (organisationId === undefined || seat.organisationId === organisationId),
    ).length;
  const singleHolderTask = (name: "chairman" | "desk"): SetupTask => ({
    name,
    done: countHolders(name) > 0,
    href: appointUrl(nationalAllianceId, name),
  });
  const hasChair = countHolders("council-chair") > 0;
  // A chair who is also a member has only one ballot.
  const council = new Set(
    holders.flatMap(({ role: { role, personId } }) =>
      role === "council-chair" || role === "council-member" ? [personId] : [],
    ),
  );
  const missingMembers = Math.max(
    sessionRules.minVotersForSecrecy - council.size,
    hasChair ? 0 : 1,
  );
  const unstaffed = alliances
    .map(({ id, name }) => ({
      id,
      name,
      roles: (["reviewer", "cluster-voter"] as const).filter(
        (role) => countHolders(role, id) === 0,
      ),
    }))
    .filter(({ roles }) => roles.length > 0);
  const year = today.slice(0, 4);
  const [first] = unstaffed;
  return [
    // The first administrator's name is their email address until they enter one.
    {
      name: "own-name",
      done: administrator.name !== administrator.email,
      href: `/registry/people/${administrator.id}`,
    },
    singleHolderTask("desk"),
    singleHolderTask("chairman"),
    {
      name: "council",
      done: missingMembers === 0,
      missing: missingMembers,
      href: appointUrl(nationalAllianceId, hasChair ? "council-member" : "council-chair"),
    },
    { name: "clusters", done: clusters.length > 0, href: `/registry/clusters/${year}/new` },
    {
      name: "alliances",
      done: alliances.length > 0 && unstaffed.length === 0,
      href: first ? appointUrl(first.id, ...first.roles) : "/registry/organisations",
      lacking: unstaffed.map(({ name }) => name),
    },
    { name: "officers", done: state.hasOfficer, href: "/registry/organisations/new" },
    { name: "seal", done: !state.sampleSeal, href: "/registry/operation#seal" },
    {
      name: "help-line",
      done: !isSampleHelpLine(state.helpLine),
      href: "/registry/operation#help-line",
    },
    {
      name: "season",
      done: seasons.length > 0,
      href: "/registry/seasons/new",
    },
  ];
};

/** Returns whether the help line is unset or still the sample number. */
export const isSampleHelpLine = (line: string | undefined): boolean =>
  line === undefined || line.includes("(số mẫu)");
