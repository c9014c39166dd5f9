import { createHash } from "node:crypto";
import { oneTimeCredentialKey } from "#schemas/auth/web-session.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import type { CampaignYearKey } from "#schemas/registry/pledge.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { toNumberKey } from "#schemas/rules/decisions/decision-number.rules.ts";
import { registryLayoutKey } from "#schemas/runtime/tables.ts";

export type ItemKey = { readonly PK: string; readonly SK: string };

/** Returns the SHA-256 hash of a string, in hexadecimal. Tokens and cookies are stored only in this form. */
export const sha256Hex = (text: string): string => createHash("sha256").update(text).digest("hex");

/** A province has its own partitions, so national lists never read its rows. */
export const scoped = (partition: string, allianceId: string | undefined): string =>
  allianceId === undefined ? partition : `${partition}#${allianceId}`;

const padTo3 = (value: number) => String(value).padStart(3, "0");
export const padTo6 = (value: number) => String(value).padStart(6, "0");

/** Builds the primary keys of the work table's items, except those private to one store. */
export const keys = {
  organisation: (id: string): ItemKey => ({ PK: `ORG#${id}`, SK: "ORG" }),
  submitCount: (id: string): ItemKey => ({ PK: `ORG#${id}`, SK: "SUBMITTED" }),
  /** One partition per province, so that a single query reads thousands of unit names. */
  unitName: (province: string, id: string): ItemKey => ({ PK: `UNIT-NAMES#${province}`, SK: id }),
  pastAward: (id: string, year: number, award: string, nominee: string): ItemKey => ({
    PK: `ORG#${id}`,
    SK: `AWARD#${year}#${award}#${sha256Hex(nominee).slice(0, 16)}`,
  }),
  person: (id: string): ItemKey => ({ PK: `PERSON#${id}`, SK: "PERSON" }),
  apiKey: (personId: string, hash: string): ItemKey => ({ PK: `PERSON#${personId}`, SK: `API-KEY#${hash}` }),
  /** One partition for all, so that the sweep reads a week of them without an index. */
  apiKeyExpiry: (expires: string, hash: string): ItemKey => ({ PK: "API-KEY-EXPIRIES", SK: `${expires}#${hash}` }),
  passkey: (personId: string, id: string): ItemKey => ({
    PK: `PERSON#${personId}`,
    SK: `PASSKEY#${sha256Hex(id)}`,
  }),
  seat: (seat: Seat, from: string, personId: string): ItemKey => ({
    PK: `SEAT#${seat.organisationId}`,
    SK: `${seat.role}#${from}#${personId}`,
  }),
  annulledTerm: (seat: Seat, from: string, personId: string): ItemKey => ({
    PK: `PERSON#${personId}`,
    SK: `ANNULLED-TERM#${seat.role}#${seat.organisationId}#${from}`,
  }),
  /** Denormalised rows: all seats that a person has ever held, and all seats that an organisation has ever had. */
  personSeats: (personId: string): ItemKey => ({ PK: `PERSON#${personId}`, SK: "SEATS" }),
  organisationSeats: (organisationId: string): ItemKey => ({
    PK: `ORG#${organisationId}`,
    SK: "SEATS",
  }),
  /** A spreadsheet import of cooperatives, and its parts. Each part is written in one transaction. */
  sheet: (id: string): ItemKey => ({ PK: `SHEET#${id}`, SK: "SHEET" }),
  sheetLines: (id: string, page: number): ItemKey => ({ PK: `SHEET#${id}`, SK: `LINES#${page}` }),
  sheetPart: (id: string, number: number): ItemKey => ({
    PK: `SHEET#${id}`,
    SK: `PART#${padTo6(number)}`,
  }),
  seatProposal: (id: string): ItemKey => ({ PK: `SEAT-PROPOSAL#${id}`, SK: "SEAT-PROPOSAL" }),
  /** The seat log: its head, which every change advances, and its events. */
  seatLogHead: (): ItemKey => ({ PK: "SEAT-LOG", SK: "END" }),
  seatEvent: (number: number): ItemKey => ({ PK: "SEAT-LOG", SK: `EVENT#${padTo6(number)}` }),
  awardEvent: (number: number): ItemKey => ({ PK: "SEAT-LOG", SK: `EVENT-AWARD#${padTo6(number)}` }),
  cluster: (id: string, year: number): ItemKey => ({ PK: `CLUSTER#${id}`, SK: `YEAR#${year}` }),
  /** A year has few scales, so they share one partition. */
  scale: (clusterId: string, year: number, allianceId?: string): ItemKey => ({
    PK: scoped(`SCALES#${year}`, allianceId),
    SK: clusterId,
  }),
  /** The version of the registry's storage layout. */
  registryLayout: (): ItemKey => registryLayoutKey,
  season: (id: string): ItemKey => ({ PK: `SEASON#${id}`, SK: "SEASON" }),
  /** A nomination's report row, stored under its season. Totals are rebuilt from these rows. */
  nominated: (seasonId: string, nominationId: string): ItemKey => ({
    PK: `SEASON#${seasonId}`,
    SK: `NOMINATED#${nominationId}`,
  }),
  concernChange: (seasonId: string, nominationId: string): ItemKey => ({
    PK: `SEASON#${seasonId}`,
    SK: `CONCERNS#${nominationId}`,
  }),
  returnedPapers: (ownerId: string, seasonId: string): ItemKey => ({
    PK: `RETURNED-PAPERS#${ownerId}`,
    SK: seasonId,
  }),
  /** Report totals: a few rows per partition, read together. */
  nominationSum: (seasonId: string, award: string, allianceId: string): ItemKey => ({
    PK: "NOMINATION-SUMS",
    SK: `${seasonId}#${award}#${allianceId}`,
  }),
  awardSum: (sortKey: string): ItemKey => ({ PK: "AWARD-SUMS", SK: sortKey }),
  grantSum: (sortKey: string): ItemKey => ({ PK: "GRANT-SUMS", SK: sortKey }),
  stageSum: (half: string, stage: string, allianceId: string): ItemKey => ({
    PK: "STAGE-SUMS",
    SK: `${half}#${stage}#${allianceId}`,
  }),
  comparedSession: (closesAt: string, sessionId: string): ItemKey => ({
    PK: "COMPARED-SESSIONS",
    SK: `${closesAt}#${sessionId}`,
  }),
  /** The list of sessions that a voting body opened in a season. */
  bodySessions: (seasonId: string, body: string, clusterId = ""): ItemKey => ({
    PK: `SEASON#${seasonId}`,
    SK: `OPENED#${body}#${clusterId}`,
  }),
  /** One partition for all, since there are few. */
  regulation: (id: string): ItemKey => ({ PK: "REGULATIONS", SK: `REGULATION#${id}` }),
  campaign: (id: string): ItemKey => ({ PK: `CAMPAIGN#${id}`, SK: "CAMPAIGN" }),
  /** One partition for all, since there are few. */
  campaignYear: (id: string): ItemKey => ({ PK: "CAMPAIGN-YEARS", SK: id }),
  pledge: ({ campaignId, year }: CampaignYearKey, organisationId: string): ItemKey => ({
    PK: `PLEDGE#${campaignId}#${year}#${organisationId}`,
    SK: "PLEDGE",
  }),
  pledgeSum: ({ campaignId, year }: CampaignYearKey, allianceId: string): ItemKey => ({
    PK: `PLEDGE-SUMS#${campaignId}#${year}`,
    SK: allianceId,
  }),

  nomination: (id: string): ItemKey => ({ PK: `NOMINATION#${id}`, SK: "NOMINATION" }),
  event: (id: string, number: number): ItemKey => ({
    PK: `NOMINATION#${id}`,
    SK: `EVENT#${padTo6(number)}`,
  }),
  file: (id: string, fileId: string): ItemKey => ({ PK: `NOMINATION#${id}`, SK: `FILE#${fileId}` }),
  /** A reference is claimed under itself, and recorded under its nomination. */
  reference: (reference: string): ItemKey => ({ PK: `REFERENCE#${reference}`, SK: "REFERENCE" }),
  referenceOf: (id: string): ItemKey => ({ PK: `NOMINATION#${id}`, SK: "REFERENCE" }),
  referenceCounter: (year: string): ItemKey => ({ PK: `REFERENCES#${year}`, SK: "COUNTER" }),
  /** Holds the version of an answer's files as a whole. */
  answerFiles: (id: string, question: number): ItemKey => ({
    PK: `NOMINATION#${id}`,
    SK: `ANSWER-FILE#VERSION#${padTo3(question)}`,
  }),
  answerFile: (id: string, question: number, fileId: string): ItemKey => ({
    PK: `NOMINATION#${id}`,
    SK: `ANSWER-FILE#${padTo3(question)}#${fileId}`,
  }),
  openQuestions: (ownerId: string, nominationId: string): ItemKey => ({
    PK: `QUESTIONS#${ownerId}`,
    SK: `OPEN#${nominationId}`,
  }),
  requestCount: (sessionId: string, nominationId: string): ItemKey => ({
    PK: `REQUESTS#${sessionId}`,
    SK: nominationId,
  }),
  objection: (id: string, number: number): ItemKey => ({
    PK: `NOMINATION#${id}`,
    SK: `OBJECTION#${padTo3(number)}`,
  }),
  /** Ordered by the end of the publication period. */
  published: (until: string, id: string): ItemKey => ({ PK: "PUBLISHED", SK: `${until}#${id}` }),
  stage: (id: string, stageSeq: number): ItemKey => ({
    PK: `NOMINATION#${id}`,
    SK: `STAGE#${padTo3(stageSeq)}`,
  }),
  stall: (id: string): ItemKey => ({ PK: `NOMINATION#${id}`, SK: "STALL" }),
  /** One partition for all alliances, so that one query serves the desk. */
  openCounts: (allianceId: string): ItemKey => ({ PK: "OPEN-COUNTS", SK: allianceId }),
  lastFullSweep: (): ItemKey => ({ PK: "WAITING#swept", SK: "ALL" }),
  dossier: (id: string, version: number): ItemKey => ({
    PK: `NOMINATION#${id}`,
    SK: `DOSSIER#${padTo3(version)}`,
  }),

  link: (hash: string): ItemKey => ({ PK: `LINK#${hash}`, SK: "LINK" }),
  subjectLink: (subjectId: string, purpose: string, personId: string, hash: string): ItemKey => ({
    PK: `LINKS#${subjectId}`,
    SK: `${purpose}#${personId}#${hash}`,
  }),
  session: (id: string): ItemKey => ({ PK: `SESSION#${id}`, SK: "SESSION" }),
  /** Sorts after the session item, so the session is read first. */
  sessionPart: (id: string, part: string): ItemKey => ({
    PK: `SESSION#${id}`,
    SK: `SESSION#${part}`,
  }),
  opinionScan: (sessionId: string, personId: string, id: string): ItemKey => ({
    PK: `OPINIONS#${sessionId}`,
    SK: `${personId}#${id}`,
  }),
  decision: (id: string): ItemKey => ({ PK: `DECISION#${id}`, SK: "DECISION" }),
  issuedNumber: (number: DecisionNumber, year: number): ItemKey => ({
    PK: `ISSUED#${year}#${toNumberKey(number)}`,
    SK: "ISSUED",
  }),
  issuedFile: (sha256: string): ItemKey => ({ PK: `FILE#${sha256}`, SK: "FILE" }),
  series: (type: string, year: number): ItemKey => ({ PK: `SERIES#${type}#${year}`, SK: "SERIES" }),
  /** The position at which the next sweep resumes. */
  awaitedApprovals: (): ItemKey => ({ PK: "SWEPT", SK: "APPROVALS" }),
  sweepPosition: (): ItemKey => ({ PK: "SWEPT", SK: "NOMINATIONS" }),
  /** The head of a hash chain, for the next checkpoint. */
  chainHead: (kind: string, id: string): ItemKey => ({ PK: `HEAD#${kind}#${id}`, SK: "HEAD" }),
  operation: (): ItemKey => ({ PK: "OPERATION", SK: "STATUS" }),
  lostWork: (): ItemKey => ({ PK: "OPERATION", SK: "LOST-WORK" }),
  ownAlliance: (): ItemKey => ({ PK: "OWN-ALLIANCE", SK: "OWN-ALLIANCE" }),
  followUp: (kind: string, recordId: string): ItemKey => ({ PK: `FOLLOW-UP#${kind}#${recordId}`, SK: "FOLLOW-UP" }),
  mail: (id: string): ItemKey => ({ PK: `MAIL#${id}`, SK: "MAIL" }),
  /** The number of emails that the mail account accepted in one minute. */
  sentMails: (minute: string): ItemKey => ({ PK: "SENT-MAILS", SK: minute }),
  /** One partition for all, since there are few. */
  webhook: (id: string): ItemKey => ({ PK: "HOOKS", SK: id }),
  webSession: (hash: string): ItemKey => ({ PK: `COOKIE#${hash}`, SK: "SESSION" }),
  pendingSignIn: oneTimeCredentialKey,
  rateLimit: (hash: string): ItemKey => ({ PK: `COOKIE#${hash}`, SK: "TRIES" }),
  mailOrigin: (hash: string): ItemKey => ({ PK: `COOKIE#${hash}`, SK: "ORIGIN" }),
  knownBrowser: (hash: string): ItemKey => ({ PK: `COOKIE#${hash}`, SK: "KNOWN" }),
} as const;

/** Whether a key belongs to an organisation, person, seat list, season or campaign. */
export const isRegistryKey = ({ SK }: Pick<ItemKey, "SK">): boolean =>
  ["ORG", "PERSON", "SEATS", "SEASON", "CAMPAIGN", "OWN-ALLIANCE"].includes(SK);
