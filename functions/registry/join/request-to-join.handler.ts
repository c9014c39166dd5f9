import * as providers from "#functions/adapters/providers.ts";
import { verifyEmailMessages } from "#functions/auth/verify-email.messages.ts";
import { VerifyEmailPage } from "#functions/auth/verify-email.page.tsx";
import { sendVerificationCode } from "#functions/auth/verify-email.ts";
import { type FieldInput, carryInput } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { withBrowserCookie } from "#functions/serving/http/browser-cookie.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import { joinCodeMail } from "./join.mails.ts";
import { JoinPage } from "./join.page.tsx";
import { joinPaths, joinForm, toJoinRequest } from "./join.rules.ts";
import { listJoinableProvinces } from "./joinable-provinces.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.webSessions,
];

/**
 * Handles the form by which an unregistered cooperative asks to join, and emails a verification code; entering the code
 * submits the request. The response does not reveal whether the address or the cooperative is already known.
 */
export async function requestToJoin(deps: DepsFrom<typeof dependencies>, request: PageRequest): Promise<Reply> {
  const { pageContext, method, form } = request;
  const reply = await serveForm(request, {
    form: joinForm(pageContext.language, await listJoinableProvinces(deps, pageContext)),
    defaults:
      method === "GET"
        ? {
            province: pageContext.ownAlliance?.province,
            ...(await loadPrefilledForm(deps, pageContext.viewer)),
          }
        : undefined,
    isGoingBack: form.has("change"),
    render: (state) => JoinPage({ form: state }),
    save: async (values, posted) => {
      const { email } = values;
      const joining = toJoinRequest(values);
      const verification = { email, returnTo: routes.nominations(), joining };
      const codeRequest = await sendVerificationCode(deps, "join", request, verification, (id, expires) =>
        joinCodeMail(id, email, { publicUrl: deps.publicUrl, expires }),
      );
      if (codeRequest.outcome !== "sent") {
        const message = verifyEmailMessages[pageContext.language].errors[codeRequest.outcome];
        return { errors: { email: message }, status: codeRequest.status };
      }
      const codePageContext = { ...pageContext, path: joinPaths.code };
      const codePage = await htmlReply(codePageContext, VerifyEmailPage, {
        paths: joinPaths,
        formInput: { ...carryInput(posted), email },
      });
      return { ...codePage, cookies: codeRequest.cookies };
    },
  });
  return method === "GET" ? withBrowserCookie(request, deps.random, reply) : reply;
}

/** Prefills the form from a signed-in person's earlier request, so that they can correct and resend it. */
async function loadPrefilledForm(
  { registry }: Pick<Deps, "registry">,
  viewer: Viewer | undefined,
): Promise<FieldInput> {
  if (!viewer) return {};
  const { name, email } = viewer.person;
  const ids = viewer.seats.filter(({ role }) => role === "officer").map(({ organisationId }) => organisationId);
  const unit = (await registry.findOrganisations(ids)).find((entry) => !isListedOrganisation(entry));
  return { name, email, ...(unit && toJoinForm(unit)) };
}

const toJoinForm = ({ name, registrationNumber, province, place, joining }: Organisation) => ({
  unit: name,
  registrationNumber: registrationNumber ?? "",
  province,
  place: place ?? "",
  position: joining?.position ?? "",
  phone: joining?.phone ?? "",
});

export const handler = page({
  name: "request-to-join",
  for: "everyone",
  run: inject(dependencies, requestToJoin),
});
