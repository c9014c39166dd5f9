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
import type { Instant } from "#schemas/primitives.ts";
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
import { joinPaths, inferOrganisationKind, maxJoinRequestsPerHour, joinForm } from "./join.rules.ts";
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

/**
 * Verifies the emailed code of a join request, submits the request to the province's managers and signs the applicant
 * in.
 */
export async function verifyJoinCode(deps: VerifyJoinCodeDeps, request: PageRequest): Promise<Reply> {
  const { pageContext, method, query, form } = request;
  const formInput = carryInput(joinForm(pageContext.language, []).parse(form));
  const pageProps = { paths: joinPaths, formInput };
  if (method === "GET") {
    return htmlReply(pageContext, VerifyEmailPage, {
      ...pageProps,
      code: sanitiseLinkCode(query.get("code")),
    });
  }

  const verification = await redeemVerificationCode(deps, "join", request);
  const failure = typeof verification === "string" ? verification : "code";
  if (typeof verification === "string" || !verification.joining) {
    const code = form.get("code") ?? "";
    return htmlReply(
      pageContext,
      VerifyEmailPage,
      { ...pageProps, code, refused: failure },
      failure === "code" ? 422 : 429,
    );
  }

  const { email, joining } = verification;
  const person = await findOrBuildPerson(deps, { name: joining.name, email });
  const outcome = await submitJoinRequest(deps, person, joining, verification.expires);
  if (outcome === "accepted") return startWebSession(deps, request, person, verification.returnTo);

  const provinces = await listJoinableProvinces(deps, pageContext);
  const restored = joinForm(pageContext.language, provinces).blank({ ...joining, email });
  const province = joinMessages[pageContext.language].errors.busy;
  return htmlReply(pageContext, JoinPage, { form: withErrors(restored, { province }) }, 429);
}

/**
 * Stores a join request, or updates the applicant's open one, and notifies the province's managers. Does nothing if the
 * applicant is already an officer of that cooperative.
 */
async function submitJoinRequest(
  deps: VerifyJoinCodeDeps,
  person: Person,
  joinRequest: JoinRequest,
  codeExpires: Instant,
): Promise<"accepted" | "province-busy"> {
  const { registry, clock, hasher } = deps;
  const at = clock.now();
  const today = toLocalDate(at);
  const seats = (await registry.listSeatsByPerson(person.id, today)).filter(({ role }) => role === "officer");
  const ownUnits = await registry.findOrganisations(seats.map(({ organisationId }) => organisationId));

  const details = toUnitDetails(joinRequest);
  const duplicates = await listDuplicateUnits(deps, details, today);
  const isAlreadyOfficer = duplicates.some(
    ({ unit, by }) => by !== "letters" && ownUnits.some(({ id }) => id === unit.id),
  );
  if (isAlreadyOfficer) return "accepted";

  const duplicate = duplicates[0]?.unit;
  const existing = ownUnits.find((unit) => !isListedOrganisation(unit));
  const unit: Organisation = {
    // Two requests with the same code derive the same id, so only one is stored.
    id: existing?.id ?? `o-${hasher(JSON.stringify([person.id, codeExpires])).slice(0, 16)}`,
    ...details,
    from: existing?.from ?? today,
    predecessors: [],
    sample: false,
    joining: {
      personId: person.id,
      position: joinRequest.position,
      unit: joinRequest.unit,
      at,
      ...(joinRequest.phone !== "" && { phone: joinRequest.phone }),
      ...(duplicate && { twin: duplicate.id }),
      due: dueAfterWorkingDays(at, seatRules.workingDaysToConfirm),
      version: (existing?.joining?.version ?? 0) + 1,
    },
  };

  const isResubmitted =
    existing && !existing.joining?.answer && requestFingerprint(existing) === requestFingerprint(unit);
  if (isResubmitted) return "accepted";
  if (!(await deps.webSessions.tryConsumeRateLimit(`requests of ${joinRequest.province}`, maxJoinRequestsPerHour)))
    return "province-busy";

  const officerTerm = { role: "officer", organisationId: unit.id, personId: person.id, from: today } as const;
  await saveAndNotify(deps, unit, person, existing ? [] : [officerTerm]);
  return "accepted";
}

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
