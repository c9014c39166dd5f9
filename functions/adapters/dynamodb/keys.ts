import { createHash } from "node:crypto";
import { registryLayoutKey } from "../../../schemas/data-format.ts";
import type { YearOfCampaign } from "../../../schemas/pledge.ts";
import type { Seat } from "../../../schemas/registry.ts";
import { wayInKey } from "../../../schemas/web-session.ts";

/** Partition and sort key of one item. */
export type Key = { readonly PK: string; readonly SK: string };

/** SHA-256 of a text, in hexadecimal: how tokens and cookies are kept. */
export const digest = (text: string): string => createHash("sha256").update(text).digest("hex");

const three = (value: number) => String(value).padStart(3, "0");
const six = (value: number) => String(value).padStart(6, "0");

/** The only place that spells the keys of the work table. */
export const keys = {
  organisation: (id: string): Key => ({ PK: `ORG#${id}`, SK: "ORG" }),
  /** Beside all others of the province, so that one query reads what thousands are called. */
  unitName: (province: string, id: string): Key => ({ PK: `UNIT-NAMES#${province}`, SK: id }),
  pastAward: (id: string, year: number, award: string, nominee: string): Key => ({
    PK: `ORG#${id}`,
    SK: `AWARD#${year}#${award}#${digest(nominee).slice(0, 16)}`,
  }),
  person: (id: string): Key => ({ PK: `PERSON#${id}`, SK: "PERSON" }),
  passkey: (personId: string, id: string): Key => ({
    PK: `PERSON#${personId}`,
    SK: `PASSKEY#${digest(id)}`,
  }),
  seat: (seat: Seat, from: string, personId: string): Key => ({
    PK: `SEAT#${seat.organisationId}`,
    SK: `${seat.role}#${from}#${personId}`,
  }),
  /** All seats that somebody ever held, and all that there ever were at an organisation, each in one row. */
  seatsOf: (personId: string): Key => ({ PK: `PERSON#${personId}`, SK: "SEATS" }),
  seatsAt: (organisationId: string): Key => ({ PK: `ORG#${organisationId}`, SK: "SEATS" }),
  /** A list of cooperatives that came as a spreadsheet, and its parts, each written at once. */
  sheet: (id: string): Key => ({ PK: `SHEET#${id}`, SK: "SHEET" }),
  sheetPart: (id: string, number: number): Key => ({
    PK: `SHEET#${id}`,
    SK: `PART#${six(number)}`,
  }),
  seatProposal: (id: string): Key => ({ PK: `SEAT-PROPOSAL#${id}`, SK: "SEAT-PROPOSAL" }),
  /** The log of seats: its end, which every change moves on, and its events. */
  seatLogEnd: (): Key => ({ PK: "SEAT-LOG", SK: "END" }),
  seatEvent: (number: number): Key => ({ PK: "SEAT-LOG", SK: `EVENT#${six(number)}` }),
  cluster: (id: string, year: number): Key => ({ PK: `CLUSTER#${id}`, SK: `YEAR#${year}` }),
  /** Those of a year lie together: few, and read at once. */
  scale: (clusterId: string, year: number): Key => ({ PK: `SCALES#${year}`, SK: clusterId }),
  /** How the rows of the registry lie. */
  registryLayout: (): Key => registryLayoutKey,
  season: (id: string): Key => ({ PK: `SEASON#${id}`, SK: "SEASON" }),
  /** Beside its season, from where the sums are counted anew. */
  nominated: (seasonId: string, nominationId: string): Key => ({
    PK: `SEASON#${seasonId}`,
    SK: `NOMINATED#${nominationId}`,
  }),
  /** What reports count, added up: few rows, and read together. */
  nominationSum: (seasonId: string, award: string, allianceId: string): Key => ({
    PK: "NOMINATION-SUMS",
    SK: `${seasonId}#${award}#${allianceId}`,
  }),
  awardSum: (place: string): Key => ({ PK: "AWARD-SUMS", SK: place }),
  grantSum: (place: string): Key => ({ PK: "GRANT-SUMS", SK: place }),
  stageSum: (half: string, stage: string, allianceId: string): Key => ({
    PK: "STAGE-SUMS",
    SK: `${half}#${stage}#${allianceId}`,
  }),
  comparedSession: (closesAt: string, sessionId: string): Key => ({
    PK: "COMPARED-SESSIONS",
    SK: `${closesAt}#${sessionId}`,
  }),
  /** The sessions that a body had in a season, beside that season. */
  opened: (seasonId: string, body: string, clusterId = ""): Key => ({
    PK: `SEASON#${seasonId}`,
    SK: `OPENED#${body}#${clusterId}`,
  }),
  /** Few, and read together. */
  regulation: (id: string): Key => ({ PK: "REGULATIONS", SK: `REGULATION#${id}` }),
  campaign: (id: string): Key => ({ PK: `CAMPAIGN#${id}`, SK: "CAMPAIGN" }),
  /** Few, and read together. */
  campaignYear: (id: string): Key => ({ PK: "CAMPAIGN-YEARS", SK: id }),
  pledge: ({ campaignId, year }: YearOfCampaign, organisationId: string): Key => ({
    PK: `PLEDGE#${campaignId}#${year}#${organisationId}`,
    SK: "PLEDGE",
  }),
  pledgeSum: ({ campaignId, year }: YearOfCampaign, allianceId: string): Key => ({
    PK: `PLEDGE-SUMS#${campaignId}#${year}`,
    SK: allianceId,
  }),

  nomination: (id: string): Key => ({ PK: `NOMINATION#${id}`, SK: "NOMINATION" }),
  event: (id: string, number: number): Key => ({
    PK: `NOMINATION#${id}`,
    SK: `EVENT#${six(number)}`,
  }),
  file: (id: string, fileId: string): Key => ({ PK: `NOMINATION#${id}`, SK: `FILE#${fileId}` }),
  objection: (id: string, number: number): Key => ({
    PK: `NOMINATION#${id}`,
    SK: `OBJECTION#${three(number)}`,
  }),
  /** In the order in which that ends. */
  published: (until: string, id: string): Key => ({ PK: "PUBLISHED", SK: `${until}#${id}` }),
  stage: (id: string, visit: number): Key => ({
    PK: `NOMINATION#${id}`,
    SK: `STAGE#${three(visit)}`,
  }),
  stall: (id: string): Key => ({ PK: `NOMINATION#${id}`, SK: "STALL" }),
  /** How many wait for what in a season: as the last whole look found it, or as far as a look has come. */
  waiting: (look: "whole" | "begun", seasonId: string, awaited: string): Key => ({
    PK: `WAITING#${look}`,
    SK: `${seasonId}#${awaited}`,
  }),
  /** People who came as one list to be nominated, each a row of it. */
  peopleList: (id: string): Key => ({ PK: `PEOPLE-LIST#${id}`, SK: "LIST" }),
  listedPerson: (id: string, row: number): Key => ({
    PK: `PEOPLE-LIST#${id}`,
    SK: `PERSON#${six(row)}`,
  }),
  listedFile: (id: string, fileId: string): Key => ({
    PK: `PEOPLE-LIST#${id}`,
    SK: `FILE#${fileId}`,
  }),
  dossier: (id: string, version: number): Key => ({
    PK: `NOMINATION#${id}`,
    SK: `DOSSIER#${three(version)}`,
  }),

  link: (hash: string): Key => ({ PK: `LINK#${hash}`, SK: "LINK" }),
  ownLink: (subjectId: string, purpose: string, personId: string, hash: string): Key => ({
    PK: `LINKS#${subjectId}`,
    SK: `${purpose}#${personId}#${hash}`,
  }),
  session: (id: string): Key => ({ PK: `SESSION#${id}`, SK: "SESSION" }),
  /** Sorts after the session itself, which is therefore read first. */
  sessionPart: (id: string, part: string): Key => ({ PK: `SESSION#${id}`, SK: `SESSION#${part}` }),
  opinionScan: (sessionId: string, personId: string, id: string): Key => ({
    PK: `OPINIONS#${sessionId}`,
    SK: `${personId}#${id}`,
  }),
  decision: (id: string): Key => ({ PK: `DECISION#${id}`, SK: "DECISION" }),
  issued: (number: number, year: number): Key => ({
    PK: `ISSUED#${year}#${six(number)}`,
    SK: "ISSUED",
  }),
  issuedFile: (sha256: string): Key => ({ PK: `FILE#${sha256}`, SK: "FILE" }),
  series: (type: string, year: number): Key => ({ PK: `SERIES#${type}#${year}`, SK: "SERIES" }),
  /** How far the sweep has come. */
  swept: (): Key => ({ PK: "SWEPT", SK: "NOMINATIONS" }),
  /** Where a chain ends, for the next checkpoint. */
  head: (kind: string, id: string): Key => ({ PK: `HEAD#${kind}#${id}`, SK: "HEAD" }),
  mail: (id: string): Key => ({ PK: `MAIL#${id}`, SK: "MAIL" }),
  /** Few, and read together. */
  hook: (id: string): Key => ({ PK: "HOOKS", SK: id }),
  webSession: (hash: string): Key => ({ PK: `COOKIE#${hash}`, SK: "SESSION" }),
  wayIn: wayInKey,
  tries: (hash: string): Key => ({ PK: `COOKIE#${hash}`, SK: "TRIES" }),
  knownBrowser: (hash: string): Key => ({ PK: `COOKIE#${hash}`, SK: "KNOWN" }),
} as const;

/** Whether a row tells who somebody is, or what a season or an organisation is called. */
export const tellsWho = ({ SK }: Pick<Key, "SK">): boolean =>
  ["ORG", "PERSON", "SEATS", "SEASON", "CAMPAIGN"].includes(SK);

/** Partition keys of lists: `place…` for byPlace, `holder…` for byHolder, and so on. */
export const lists = {
  placeOfProvince: (province: string) => `PROVINCE#${province}`,
  /** Cooperatives that ask to be on record there, and have no answer yet. */
  placeOfAsking: (province: string) => `ASKING#${province}`,
  /** Units of a province that are called the same, and those of one registration number. */
  placeOfCalled: (province: string, name: string) => `CALLED#${province}#${name}`,
  queueOfNumbered: (province: string, number: string) => `NUMBERED#${province}#${number}`,
  /** Addresses lie together by a part of their digest, so that a long list of them is looked up at once. */
  placeOfEmail: (email: string) => `EMAILS#${digest(email.toLowerCase()).slice(0, 2)}`,
  /** All of those places. */
  placesOfEmails: () =>
    Array.from({ length: 256 }, (_, at) => `EMAILS#${at.toString(16).padStart(2, "0")}`),
  /** Where people lay by their address until 2026. */
  placeOfEmailBefore: (email: string) => `EMAIL#${email.toLowerCase()}`,
  placeOfClusters: (year: number) => `CLUSTERS#${year}`,
  placeOfAwards: (year: number) => `AWARDS#${year}`,
  placeOfSeasons: () => "SEASONS",
  placeOfPledges: ({ campaignId, year }: YearOfCampaign, allianceId: string) =>
    `PLEDGES#${campaignId}#${year}#${allianceId}`,
  placeOfOwner: (ownerId: string) => `OWNER#${ownerId}`,
  /** What happened to all nominations in a month, for those who are told. */
  placeOfChanges: (at: string) => `CHANGES#${at.slice(0, 7)}`,
  placeOfMailAbout: (subjectId: string) => `ABOUT#${subjectId}`,
  placeOfSessions: (seasonId: string) => `SESSIONS#${seasonId}`,
  placeOfDecisions: (seasonId: string) => `DECISIONS#${seasonId}`,
  queueOfAlliances: () => "ALLIANCES",
  /** There are tens of thousands of officers; everybody else who holds a role is read at once. */
  queueOfRole: (role: string) => (role === "officer" ? lists.queueOfRoleBefore(role) : "ROLES"),
  /** Where every role had a list of its own until 2026. */
  queueOfRoleBefore: (role: string) => `ROLE#${role}`,
  /** What waits for a cluster lies apart, as soon as it is known which. */
  queueOfStage: (seasonId: string, stage: string, clusterId?: string) =>
    `QUEUE#${seasonId}#${stage}${clusterId === undefined ? "" : `#${clusterId}`}`,
  /** Drafts that somebody writes for cooperatives. */
  holderOfWriting: (personId: string) => `WRITER#${personId}`,
  /** Mails that came back, or found nobody who may do what they ask for, and behind them objections to answer. */
  holderOfTroubles: () => "MAILS-IN-VAIN",
  /** Where objections lay before; the loading of the registry takes them from there. */
  holderOfObjectionsBefore: () => "OBJECTIONS",
  /** What somebody answers lies apart from what waits for a vote: of that hundreds may wait for a session. */
  holderOfSeat: (seat: Seat, votes = false) =>
    `SEAT#${seat.role}@${seat.organisationId}${votes ? "#VOTES" : ""}`,
  /** What is open lies in several lists, since one takes only so many writes a second. */
  dueOfNominations: (): readonly string[] => ["NOMINATIONS", "NOMINATIONS#1", "NOMINATIONS#2"],
  dueOfNomination: (id: string): string => {
    const all = lists.dueOfNominations();
    return all[(id.codePointAt(id.length - 1) ?? 0) % all.length] ?? "NOMINATIONS";
  },
  dueOf: (
    what: "SESSIONS" | "DECISIONS" | "SEATS" | "UNITS" | "MAILS" | "HEADS" | "STALLS" | "NEWS",
  ) => what,
} as const;
