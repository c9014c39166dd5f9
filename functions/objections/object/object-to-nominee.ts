import { Id } from "../../../schemas/primitives.ts";
import * as providers from "../../adapters/providers.ts";
import { withBrowserCookie } from "../../platform/http/browser-cookie.ts";
import { carryInput, withErrors } from "../../platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type PageRequest } from "../../platform/page.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { isPublished } from "../../nominations/consultation/objections.rules.ts";
import { verifyEmailMessages } from "../../auth/verify-email.messages.ts";
import { VerifyEmailPage } from "../../auth/verify-email.page.tsx";
import { sendVerificationCode, redeemVerificationCode } from "../../auth/verify-email.ts";
import { sanitiseLinkCode } from "../../auth/sign-in/sign-in.rules.ts";
import type { Deps } from "../../ports/deps.ts";
import { objectionCodeMail } from "./object.mails.ts";
import { ObjectionOutcomePage, ObjectionFormPage } from "./object.page.tsx";
import { objectionFormMessages } from "./object.messages.ts";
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

/**
 * Handles the public form for objecting to a published nominee. The objector verifies their email
 * address with an emailed code.
 */
export async function objectToNominee(
  deps: ObjectToNomineeDeps,
  request: PageRequest,
): Promise<Reply> {
  const { pageContext, method, params, query, form } = request;
  const outcome = query.get("said");
  if (method === "GET" && (outcome === "sent" || outcome === "stood" || outcome === "over"))
    return htmlReply(pageContext, ObjectionOutcomePage, { outcome });
  const { language } = pageContext;
  const definition = objectionForm(language);
  const unchecked = { ...definition.blank(), input: form };
  const { data: id } = Id.safeParse(params["nomination"]);
  const nomination = id && (await deps.nominations.find(id));
  if (!nomination || !isPublished(nomination, deps.clock.now()))
    return htmlReply(
      pageContext,
      ObjectionOutcomePage,
      { outcome: "over", unsaved: unchecked },
      410,
    );

  const formPath = pagePathname(pageContext);
  const formInput = { ...carryInput(unchecked), email: form.get("email") ?? "" };
  const unit = await deps.registry.findOrganisation(nomination.nominee.organisationId);
  const pageProps = { nomination, unit: unit?.name ?? "", form: unchecked };
  const verificationProps = { paths: { form: formPath, code: formPath }, formInput };
  if (method === "GET") {
    const code = query.get("code");
    if (code !== null)
      return htmlReply(pageContext, VerifyEmailPage, {
        ...verificationProps,
        code: sanitiseLinkCode(code),
      });
    return withBrowserCookie(
      request,
      deps.random,
      await htmlReply(pageContext, ObjectionFormPage, pageProps),
    );
  }
  if (form.has("change")) return htmlReply(pageContext, ObjectionFormPage, pageProps);
  if (form.has("code")) {
    const verification = await redeemVerificationCode(deps, "object", request);
    const objection = typeof verification === "string" ? undefined : verification.objecting;
    if (typeof verification === "string" || objection?.nominationId !== nomination.id) {
      const failure = typeof verification === "string" ? verification : "code";
      const code = form.get("code") ?? "";
      return htmlReply(
        pageContext,
        VerifyEmailPage,
        { ...verificationProps, code, refused: failure },
        failure === "code" ? 422 : 429,
      );
    }
    const { text: what, name } = objection;
    const unsaved = definition.blank({ what, name, email: verification.email });
    if (!(await isWithinRateLimits(deps, verification.email, nomination.id))) {
      const restored = withErrors(unsaved, {
        email: objectionFormMessages[language].errors.busy,
      });
      return htmlReply(pageContext, ObjectionFormPage, { ...pageProps, form: restored }, 429);
    }
    const result = await raiseObjection(deps, objection, verification.email);
    return result === "sent"
      ? seeOther(`${formPath}?said=sent`)
      : htmlReply(
          pageContext,
          ObjectionOutcomePage,
          { outcome: result, unsaved },
          result === "over" ? 410 : 409,
        );
  }
  const parsed = definition.parse(form);
  if (!parsed.values)
    return htmlReply(pageContext, ObjectionFormPage, { ...pageProps, form: parsed }, 422);
  const { email, name } = parsed.values;
  const objection = {
    nominationId: nomination.id,
    name,
    text: formatObjectionText(parsed.values),
  };
  const verification = { email, returnTo: formPath, objecting: objection };
  const codeRequest = await sendVerificationCode(
    deps,
    "object",
    request,
    verification,
    (mailId, expires) =>
      objectionCodeMail(mailId, email, { url: `${deps.publicUrl}${formPath}`, expires }),
  );
  if (codeRequest.outcome !== "sent") {
    const refused = withErrors(parsed, {
      email: verifyEmailMessages[language].errors[codeRequest.outcome],
    });
    return htmlReply(
      pageContext,
      ObjectionFormPage,
      { ...pageProps, form: refused },
      codeRequest.status,
    );
  }
  return {
    ...(await htmlReply(pageContext, VerifyEmailPage, {
      ...verificationProps,
      formInput: { ...formInput, email },
    })),
    cookies: codeRequest.cookies,
  };
}

/**
 * Applies the hourly rate limits on objections. They are per email address and per nominee, so
 * flooding one nominee does not block objections to another.
 */
const isWithinRateLimits = async (
  { webSessions }: Pick<Deps, "webSessions">,
  email: string,
  nominationId: Id,
): Promise<boolean> =>
  (await webSessions.tryConsumeRateLimit(
    `objections of ${email}`,
    maxObjectionsPerHour.perAddress,
  )) &&
  webSessions.tryConsumeRateLimit(`objections to ${nominationId}`, maxObjectionsPerHour.perNominee);

export const handler = page({
  name: "object-to-nominee",
  for: "everyone",
  run: inject(dependencies, objectToNominee),
});
