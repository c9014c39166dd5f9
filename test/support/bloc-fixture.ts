import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { determineNextHolder } from "#functions/nominations/stages/next-holder.ts";
import { castBallot } from "#functions/votes/ballot/cast-ballot.handler.ts";
import { announceResult } from "#functions/votes/results/announce-result.handler.ts";
import { tallySession } from "#functions/votes/results/tally-session.handler.ts";
import { inviteVoters } from "#functions/votes/session/open/invite-voters.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import { aNominationInStage, stageRecordFor } from "./a-nomination.ts";
import { aProvincialSeason, provincialRegistry } from "./a-provincial-season.ts";
import { aBallotRequest, aSignedInRequest } from "./a-request.ts";
import { anId } from "./a-session.ts";
import type { DatabaseInterceptor } from "./embedded-stores.ts";
import { parsePage } from "./page-reader.ts";
import { storedFixture } from "./stored-fixture.ts";

export const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index);

export const unitName = (number: number): string => `HTX mẫu ${String(number).padStart(2, "0")}`;

export const blocSeason = aProvincialSeason({ flagsPerCluster: 2, meritsPerCluster: 2 });

/** Builds a bloc of Kon Tum from the sample units with these numbers. The first leads it. */
export const aBloc = (number: number, units: readonly number[], overrides: Partial<Cluster> = {}): Cluster => ({
  id: `lm-kon-tum-khoi-${number}`,
  allianceId: "lm-kon-tum",
  name: `Khối thi đua số ${number}`,
  year: 2022,
  members: units.map((unit) => `mau-${unit}`),
  leader: `mau-${units[0]}`,
  ...overrides,
});

type Options = {
  readonly blocs?: readonly Cluster[];
  readonly units?: number;
  /** How many of the units, from the first, have an officer. */
  readonly officers?: number;
  readonly season?: Partial<Season>;
  /** Further seats, as role, organisation, person and first day. */
  readonly seats?: readonly (readonly [string, string, string, string?])[];
  readonly through?: DatabaseInterceptor;
};

/** Kon Tum with its own season and sample units `mau-N`, whose officers are `can-bo-N`. */
export async function blocFixture({
  blocs = [aBloc(1, range(1, 12))],
  units = 16,
  officers = units,
  season,
  seats = [],
  through,
}: Options = {}) {
  const from = "2020-01-01";
  const numbers = range(1, units);
  const base = provincialRegistry;
  const roles = [...range(1, officers).map((n) => ["officer", `mau-${n}`, `can-bo-${n}`]), ...seats].map(
    ([role, organisationId, personId = "", since = from]) => ({
      role,
      organisationId,
      personId,
      from: since,
    }),
  );
  const newIds = new Set(
    roles.map(({ personId }) => personId).filter((id) => !base.people.some((one) => one.id === id)),
  );
  const registry = RegistryFile.parse({
    ...base,
    organisations: [
      ...base.organisations,
      ...numbers.map((n) => ({
        id: `mau-${n}`,
        kind: "cooperative",
        name: unitName(n),
        province: "Kon Tum",
        from,
      })),
    ],
    people: [...base.people, ...Array.from(newIds, (id) => ({ id, name: `Người ${id}`, email: `${id}@mau.example` }))],
    roles: [...base.roles, ...roles],
    clusters: [...base.clusters, ...blocs],
    seasons: base.seasons.map((one) => (one.id === blocSeason.id ? { ...blocSeason, ...season } : one)),
  });
  const deps = Object.assign(await storedFixture(registry, through), {
    makeWorkbook: writeWorkbook,
    readTable: readSpreadsheet,
  });
  const viewer = (id: string) => ({
    person: registry.people.find((person) => person.id === id)!,
    seats: registry.roles.filter(({ personId }) => personId === id),
  });
  /** Builds a GET of `path`, or a POST if there are `fields`. */
  const request = (
    who: string,
    path: string,
    fields?: URLSearchParams | Record<string, string>,
    params: Record<string, string> = {},
  ) =>
    aSignedInRequest(viewer(who), {
      path,
      params,
      query: new URLSearchParams(path.split("?")[1]),
      ...(fields && { method: "POST", form: new URLSearchParams(fields) }),
    });
  const sessionId = anId("s", 1);
  const openPath = `/sessions/new?season=${blocSeason.id}&body=cluster&cluster=${blocs[0]?.id}`;
  return Object.assign(deps, {
    viewer,
    request,
    sessionId,
    openPath,
    findNomination: async (unit: number) => (await deps.nominations.find(anId("n", unit)))!,
    /** Stores a unit's nomination for the province's flag, which waits for its bloc. */
    nominate: async (unit: number, appraisedScore = 90) => {
      const id = `mau-${unit}`;
      const { clusterId: _clusterId, ...appraised } = aNominationInStage(
        deps.clock.now(),
        ["cluster-vote", "dispatch"],
        {
          id: anId("n", unit),
          seasonId: blocSeason.id,
          award: "FLAG_PROVINCE",
          ownerId: id,
          appraisedScore,
          nominee: { kind: "collective", name: unitName(unit), organisationId: id },
        },
      );
      const after: Nomination = {
        ...appraised,
        ...(await determineNextHolder(deps, appraised, "cluster-vote")),
      };
      return deps.nominations.save({ after, events: [], stage: stageRecordFor(after, "vote") });
    },
    /** Opens the first bloc's vote on these units through its form, and invites the voters. */
    openVote: async (who: string, nominees: readonly number[], id = sessionId) => {
      const fields = new URLSearchParams({
        id,
        step: "open",
        title: "Bình xét Cờ thi đua năm 2022",
        date: "16/10/2022",
        time: "17:00",
        keptReason: "Xét ở phiên sau",
      });
      for (const unit of nominees) fields.append("nominations", anId("n", unit));
      const page = parsePage(await openSessionRoute(deps, request(who, openPath, fields)));
      if (page.status === 303) await inviteVoters(deps, { sessionId: id, round: 1, taskToken: "vote" });
      return page;
    },
    /** Casts a unit's ballot through its emailed link. It does not answer on itself. */
    cast: async (unit: number, nominees: readonly number[], agrees: (nominee: number) => boolean) => {
      const choices = nominees
        .filter((nominee) => nominee !== unit)
        .map((nominee): [string, string] => [`choice-${anId("n", nominee)}`, agrees(nominee) ? "agree" : "disagree"]);
      const token = deps.mailedTokens("ballot", `can-bo-${unit}`).at(-1) ?? "";
      const page = parsePage(
        await castBallot(deps, aBallotRequest(token, { step: "cast", ...Object.fromEntries(choices) })),
      );
      if (page.status >= 400) throw new Error(`Ballot of unit ${unit}: ${page.text}`);
    },
    count: () => {
      deps.setNow("2022-10-16T10:00:01.000Z");
      return tallySession(deps, { sessionId, round: 1 });
    },
    announce: () => announceResult(deps, { sessionId }),
  });
}

export type BlocFixture = Awaited<ReturnType<typeof blocFixture>>;
