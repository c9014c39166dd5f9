import * as providers from "#functions/adapters/providers.ts";
import { sanitiseLinkCode } from "#functions/auth/sign-in/sign-in.rules.ts";
import { verifyEmailMessages } from "#functions/auth/verify-email.messages.ts";
import { VerifyEmailPage } from "#functions/auth/verify-email.page.tsx";
import { sendVerificationCode, redeemVerificationCode } from "#functions/auth/verify-email.ts";
import { isPublished } from "#functions/nominations/dossier/objections.rules.ts";
import { carryInput, type ValuesOf, withErrors } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { withBrowserCookie } from "#functions/serving/http/browser-cookie.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { Id } from "#schemas/primitives.ts";
import { objectionCodeMail } from "./object.mails.ts";
import { objectionFormMessages } from "./object.messages.ts";
import { ObjectionOutcomePage, ObjectionFormPage } from "./object.page.tsx";
import { maxObjectionsPerHour, formatObjectionText, objectionForm } from "./object.rules.ts";
import { raiseObjection } from "./raise-objection.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.webSessions,
];

type ObjectToNomineeDeps = DepsFrom<typeof dependencies>;
type FormPageProps = Omit<Parameters<typeof ObjectionFormPage>[0], "form">;
type VerificationProps = Parameters<typeof VerifyEmailPage>[0];

/**
 * Handles the public form for objecting to a published nominee. The objector verifies their email address with an
 * emailed code.
 */
export async function objectToNominee(
  deps: ObjectToNomineeDeps,
  request: PageRequest<{ nomination: string }>,
): Promise<Reply> {
  const { pageContext, method, params, query, form } = request;
  const outcome = query.get("said");
  if (method === "GET" && (outcome === "sent" || outcome === "stood" || outcome === "over"))
    return htmlReply(pageContext, ObjectionOutcomePage, { outcome });

  const definition = objectionForm(pageContext.language);
  const unchecked = { ...definition.blank(), input: form };
  const { data: id } = Id.safeParse(params.nomination);
  const nomination = id && (await deps.nominations.find(id));
  if (!nomination || !isPublished(nomination, deps.clock.now()))
    return htmlReply(pageContext, ObjectionOutcomePage, { outcome: "over", unsaved: unchecked }, 410);

  const formPath = pagePathname(pageContext);
  const formInput = { ...carryInput(unchecked), email: form.get("email") ?? "" };
  const unit = await deps.registry.findOrganisation(nomination.nominee.organisationId);
  const pageProps = { nomination, unit: unit?.name ?? "" };
  const verificationProps = { paths: { form: formPath, code: formPath }, formInput };

  const linkCode = method === "GET" ? query.get("code") : null;
  if (linkCode !== null)
    return htmlReply(pageContext, VerifyEmailPage, { ...verificationProps, code: sanitiseLinkCode(linkCode) });

  const isGoingBack = form.has("change");
  if (form.has("code") && !isGoingBack) return redeemCode(deps, request, pageProps, verificationProps);

  const reply = await serveForm(request, {
    form: definition,
    isGoingBack,
    render: (state) => ObjectionFormPage({ ...pageProps, form: state }),
    save: (values) => sendCode(deps, request, nomination.id, values, verificationProps),
  });
  return method === "GET" ? withBrowserCookie(request, deps.random, reply) : reply;
}

/** Stores the objection with a code, emails the code, and shows the page that asks for it. */
async function sendCode(
  deps: ObjectToNomineeDeps,
  request: PageRequest,
  nominationId: Id,
  values: ValuesOf<typeof objectionForm>,
  verificationProps: VerificationProps,
) {
  const { pageContext } = request;
  const { email, name } = values;
  const formPath = pagePathname(pageContext);
  const url = `${deps.publicUrl}${formPath}`;
  const objecting = { nominationId, name, text: formatObjectionText(values) };

  const codeRequest = await sendVerificationCode(
    deps,
    "object",
    request,
    { email, returnTo: formPath, objecting },
    (mailId, expires) => objectionCodeMail(mailId, email, { url, expires }),
  );
  if (codeRequest.outcome !== "sent") {
    const errors = { email: verifyEmailMessages[pageContext.language].errors[codeRequest.outcome] };
    return { errors, status: codeRequest.status };
  }

  const formInput = { ...verificationProps.formInput, email };
  const reply = await htmlReply(pageContext, VerifyEmailPage, { ...verificationProps, formInput });
  return { ...reply, cookies: codeRequest.cookies };
}

/** Raises the objection that was stored with the posted code. */
async function redeemCode(
  deps: ObjectToNomineeDeps,
  request: PageRequest,
  pageProps: FormPageProps,
  verificationProps: VerificationProps,
): Promise<Reply> {
  const { pageContext, form } = request;
  const { language } = pageContext;
  const verification = await redeemVerificationCode(deps, "object", request);
  const objection = typeof verification === "string" ? undefined : verification.objecting;
  if (typeof verification === "string" || objection?.nominationId !== pageProps.nomination.id) {
    const refused = typeof verification === "string" ? verification : "code";
    const props = { ...verificationProps, code: form.get("code") ?? "", refused } as const;
    return htmlReply(pageContext, VerifyEmailPage, props, refused === "code" ? 422 : 429);
  }

  const { text: what, name, nominationId } = objection;
  const unsaved = objectionForm(language).blank({ what, name, email: verification.email });
  if (!(await isWithinRateLimits(deps, verification.email, nominationId))) {
    const restored = withErrors(unsaved, { email: objectionFormMessages[language].errors.busy });
    return htmlReply(pageContext, ObjectionFormPage, { ...pageProps, form: restored }, 429);
  }

  const outcome = await raiseObjection(deps, objection, verification.email);
  if (outcome === "sent") return seeOther(`${pagePathname(pageContext)}?said=sent`);
  const status = outcome === "over" ? 410 : 409;
  return htmlReply(pageContext, ObjectionOutcomePage, { outcome, unsaved }, status);
}

/**
 * Applies the hourly rate limits on objections. They are per email address and per nominee, so flooding one nominee
 * does not block objections to another.
 */
const isWithinRateLimits = async (
  { webSessions }: Pick<Deps, "webSessions">,
  email: string,
  nominationId: Id,
): Promise<boolean> =>
  (await webSessions.tryConsumeRateLimit(`objections of ${email}`, maxObjectionsPerHour.perAddress)) &&
  webSessions.tryConsumeRateLimit(`objections to ${nominationId}`, maxObjectionsPerHour.perNominee);

export const handler = page({
  name: "object-to-nominee",
  for: "everyone",
  run: inject(dependencies, objectToNominee),
});
