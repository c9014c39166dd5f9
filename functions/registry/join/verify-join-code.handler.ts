import * as providers from "#functions/adapters/providers.ts";
import { sanitiseLinkCode } from "#functions/auth/sign-in/sign-in.rules.ts";
import { startWebSession } from "#functions/auth/start-web-session.ts";
import { VerifyEmailPage } from "#functions/auth/verify-email.page.tsx";
import { redeemVerificationCode } from "#functions/auth/verify-email.ts";
import { withErrors, carryInput } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { loadAsked } from "#functions/who-may-act/asked/load-asked.ts";
import { joinWork } from "#functions/work/registry/join-work.rules.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import type { JoinRequest } from "#schemas/registry/joining.ts";
import type { Organisation, Person, PersonRole } from "#schemas/registry/registry.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { listDuplicateUnits } from "../organisations/duplicate-units.ts";
import { findOrBuildPerson } from "../people/find-or-build-person.ts";
import { buildJoinApprovalMails, loadJoinRecord } from "./join-approval.ts";
import { joinMessages } from "./join.messages.ts";
import { JoinPage } from "./join.page.tsx";
import {
  findReplacedRequest,
  joinPaths,
  inferOrganisationKind,
  maxJoinRequestsPerHour,
  joinForm,
} from "./join.rules.ts";
import { listJoinableProvinces } from "./joinable-provinces.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.webSessions,
];

type VerifyJoinCodeDeps = DepsFrom<typeof dependencies>;
type CodeRefusal = Extract<Awaited<ReturnType<typeof redeemVerificationCode>>, string>;

type Application = {
  readonly unitId: string;
  readonly applicant: Person;
  readonly at: Instant;
  /** The unit of the applicant's earlier request, which this one replaces. */
  readonly existing: Organisation | undefined;
  /** A registered unit that may be the same one. */
  readonly duplicate: Organisation | undefined;
};

/**
 * Verifies the emailed code of a join request, submits the request to the province's managers and signs the applicant
 * in.
 */
export async function verifyJoinCode(deps: VerifyJoinCodeDeps, request: PageRequest): Promise<Reply> {
  if (request.method === "GET") return showCodeForm(request);

  const verification = await redeemVerificationCode(deps, "join", request);
  if (typeof verification === "string") return refuseCode(request, verification);
  const { email, joining, expires, returnTo } = verification;
  if (!joining) return refuseCode(request, "code");

  const person = await findOrBuildPerson(deps, { name: joining.name, email });
  const outcome = await submitJoinRequest(deps, person, joining, expires);
  if (outcome === "province-busy") return showProvinceBusy(deps, request, joining, email);

  return startWebSession(deps, request, person, returnTo);
}

function showCodeForm(request: PageRequest): Promise<Reply> {
  const code = sanitiseLinkCode(request.query.get("code"));
  return htmlReply(request.pageContext, VerifyEmailPage, { ...toCodePageProps(request), code });
}

function refuseCode(request: PageRequest, refused: CodeRefusal): Promise<Reply> {
  const props = { ...toCodePageProps(request), code: request.form.get("code") ?? "", refused };
  return htmlReply(request.pageContext, VerifyEmailPage, props, refused === "code" ? 422 : 429);
}

const toCodePageProps = ({ pageContext, form }: PageRequest) => ({
  paths: joinPaths,
  formInput: carryInput(joinForm(pageContext.language, []).parse(form)),
});

/** Shows the join form again with the applicant's input, so that it can be sent later. */
async function showProvinceBusy(
  deps: VerifyJoinCodeDeps,
  { pageContext }: PageRequest,
  joinRequest: JoinRequest,
  email: string,
): Promise<Reply> {
  const { language } = pageContext;
  const provinces = await listJoinableProvinces(deps, pageContext);
  const restored = joinForm(language, provinces).blank({ ...joinRequest, email });
  const form = withErrors(restored, { province: joinMessages[language].errors.busy });
  return htmlReply(pageContext, JoinPage, { form }, 429);
}

/**
 * Stores a join request, or updates the applicant's earlier one, and notifies the province's managers. Does nothing if the
 * applicant is already an officer of that cooperative.
 */
async function submitJoinRequest(
  deps: VerifyJoinCodeDeps,
  person: Person,
  joinRequest: JoinRequest,
  codeExpires: Instant,
): Promise<"accepted" | "province-busy"> {
  const at = deps.clock.now();
  const today = toLocalDate(at);
  const ownUnits = await loadUnitsOfOfficer(deps, person, today);
  const duplicates = await listDuplicateUnits(deps, toUnitDetails(joinRequest), today);

  const isAlreadyOfficer = duplicates.some(
    ({ unit, by }) => by !== "letters" && ownUnits.some(({ id }) => id === unit.id),
  );
  if (isAlreadyOfficer) return "accepted";

  const existing = findReplacedRequest(
    ownUnits.filter((unit) => !isListedOrganisation(unit)),
    joinRequest,
  );
  // Two requests with the same code derive the same id, so only one is stored.
  const unitId = existing?.id ?? `o-${deps.hasher(JSON.stringify([person.id, codeExpires])).slice(0, 16)}`;
  const unit = buildApplyingUnit(joinRequest, {
    unitId,
    applicant: person,
    at,
    existing,
    duplicate: duplicates[0]?.unit,
  });
  if (existing && repeatsOpenRequest(unit, existing)) return "accepted";

  const limitKey = `requests of ${joinRequest.province}`;
  const isWithinLimit = await deps.webSessions.tryConsumeRateLimit(limitKey, maxJoinRequestsPerHour);
  if (!isWithinLimit) return "province-busy";

  const officerTerm = { role: "officer", organisationId: unit.id, personId: person.id, from: today } as const;
  await saveAndNotify(deps, unit, person, existing ? [] : [officerTerm]);
  return "accepted";
}

async function loadUnitsOfOfficer({ registry }: VerifyJoinCodeDeps, { id }: Person, today: LocalDate) {
  const seats = await registry.listSeatsByPerson(id, today);
  const officerSeats = seats.filter(({ role }) => role === "officer");
  return registry.findOrganisations(officerSeats.map(({ organisationId }) => organisationId));
}

function buildApplyingUnit(
  joinRequest: JoinRequest,
  { unitId, applicant, at, existing, duplicate }: Application,
): Organisation {
  return {
    id: unitId,
    ...toUnitDetails(joinRequest),
    from: existing?.from ?? toLocalDate(at),
    predecessors: [],
    sample: false,
    joining: {
      personId: applicant.id,
      position: joinRequest.position,
      unit: joinRequest.unit,
      at,
      ...(joinRequest.phone !== "" && { phone: joinRequest.phone }),
      ...(duplicate && { twin: duplicate.id }),
      due: dueAfterWorkingDays(at, seatRules.workingDaysToConfirm),
      version: (existing?.joining?.version ?? 0) + 1,
    },
  };
}

const repeatsOpenRequest = (unit: Organisation, existing: Organisation): boolean =>
  !existing.joining?.answer && requestFingerprint(existing) === requestFingerprint(unit);

async function saveAndNotify(
  deps: VerifyJoinCodeDeps,
  unit: Organisation,
  applicant: Person,
  roles: PersonRole[],
): Promise<void> {
  const [work] = joinWork(await loadJoinRecord(deps, unit, applicant), deps.clock.now());
  const approvers = work ? (await loadAsked(deps, work)).responsible : [];
  const mails = buildJoinApprovalMails(deps, { unit, requester: applicant }, approvers, "1");

  // If the request was stored or answered concurrently, the next page shows its state.
  const isSaved = await tryWrite(deps.registry.saveJoinRequest(unit, { people: [applicant], mails, roles }));
  if (isSaved) await deps.mailer.sendQueued(...mails);
}

const toUnitDetails = ({ unit, registrationNumber, province, place }: JoinRequest) => ({
  kind: inferOrganisationKind(unit),
  name: unit,
  province,
  ...(place !== "" && { place }),
  ...(registrationNumber !== "" && { registrationNumber }),
});

const requestFingerprint = ({ name, province, place, registrationNumber, joining }: Organisation): string =>
  JSON.stringify([name, province, place, registrationNumber, joining?.position, joining?.phone]);

export const handler = page({
  name: "verify-join-code",
  for: "everyone",
  run: inject(dependencies, verifyJoinCode),
});
