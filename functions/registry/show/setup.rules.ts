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

/** What the records say of how far a new system is. */
export type SetupFacts = {
  readonly today: LocalDate;
  /** Who holds a role today, for every role but the officer's: of those there are tens of thousands. */
  readonly holders: readonly { readonly role: PersonRole }[];
  readonly anyOfficer: boolean;
  /** The clusters of this year, or of the last one until there are new ones. */
  readonly clusters: readonly Cluster[];
  /** Their members. */
  readonly alliances: readonly Organisation[];
  readonly seasons: readonly Season[];
  /** Whose list it is. */
  readonly reader: Person;
  readonly helpLine: string | undefined;
  /** Decisions would carry the sample seal. */
  readonly sampleSeal: boolean;
};

/** A thing to be done before nominations can come and be decided on. */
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
  /** Where something is missing. */
  readonly lacking?: readonly string[];
  /** How many people are missing, where it takes several. */
  readonly missing?: number;
};

const appointing = (organisationId: string, ...roles: readonly RoleName[]): string =>
  `/registry/organisations/${organisationId}/people?${roles.map((role) => `role=${role}`).join("&")}`;

/** Every task in the order in which it is best done, each with where that is. */
export const setupTasks = (facts: SetupFacts): readonly SetupTask[] => {
  const { today, holders, clusters, alliances, seasons, reader } = facts;
  const held = (role: RoleName, organisationId?: string) =>
    holders.filter(
      ({ role: seat }) =>
        seat.role === role &&
        (organisationId === undefined || seat.organisationId === organisationId),
    ).length;
  const one = (name: "chairman" | "desk"): SetupTask => ({
    name,
    done: held(name) > 0,
    href: appointing(nationalAllianceId, name),
  });
  const chaired = held("council-chair") > 0;
  // Somebody who chairs and is a member as well has one ballot.
  const council = new Set(
    holders.flatMap(({ role: { role, personId } }) =>
      role === "council-chair" || role === "council-member" ? [personId] : [],
    ),
  );
  const absent = Math.max(sessionRules.leastSecret - council.size, chaired ? 0 : 1);
  const unmanned = alliances
    .map(({ id, name }) => ({
      id,
      name,
      roles: (["reviewer", "cluster-voter"] as const).filter((role) => held(role, id) === 0),
    }))
    .filter(({ roles }) => roles.length > 0);
  const year = today.slice(0, 4);
  const [first] = unmanned;
  return [
    // The first administrator comes in by an address, and is called by it until a name is given.
    { name: "own-name", done: reader.name !== reader.email, href: `/registry/people/${reader.id}` },
    one("desk"),
    one("chairman"),
    {
      name: "council",
      done: absent === 0,
      missing: absent,
      href: appointing(nationalAllianceId, chaired ? "council-member" : "council-chair"),
    },
    { name: "clusters", done: clusters.length > 0, href: `/registry/clusters/${year}/new` },
    {
      name: "alliances",
      done: alliances.length > 0 && unmanned.length === 0,
      href: first ? appointing(first.id, ...first.roles) : "/registry/organisations",
      lacking: unmanned.map(({ name }) => name),
    },
    { name: "officers", done: facts.anyOfficer, href: "/registry/organisations/new" },
    { name: "seal", done: !facts.sampleSeal, href: "/registry/operation#seal" },
    {
      name: "help-line",
      done: !isSampleLine(facts.helpLine),
      href: "/registry/operation#help-line",
    },
    {
      name: "season",
      done: seasons.length > 0,
      href: "/registry/seasons/new",
    },
  ];
};

/** Whether the help line is the one that a system has before it is given its own. */
export const isSampleLine = (line: string | undefined): boolean =>
  line === undefined || line.includes("(số mẫu)");
