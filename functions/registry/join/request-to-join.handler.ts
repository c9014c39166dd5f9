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
  const { pageContext, method, form, query } = request;
  const requested = await loadRequestedUnits(deps, pageContext.viewer);
  const reply = await serveForm(request, {
    form: joinForm(pageContext.language, await listJoinableProvinces(deps, pageContext), requested),
    defaults:
      method === "GET"
        ? {
            province: pageContext.ownAlliance?.province,
            ...prefillForm(pageContext.viewer, requested.find(({ id }) => id === query.get("unit")) ?? requested[0]),
          }
        : undefined,
    isGoingBack: form.has("change"),
    render: (state) => JoinPage({ form: state, hasRequested: requested.length > 0 }),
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

async function loadRequestedUnits(
  { registry }: Pick<Deps, "registry">,
  viewer: Viewer | undefined,
): Promise<Organisation[]> {
  if (!viewer) return [];
  const ids = viewer.seats.filter(({ role }) => role === "officer").map(({ organisationId }) => organisationId);
  return (await registry.findOrganisations(ids)).filter((unit) => !isListedOrganisation(unit));
}

/** Prefills the form from a signed-in person's earlier request, so that they can correct and resend it. */
function prefillForm(viewer: Viewer | undefined, unit: Organisation | undefined): FieldInput {
  if (!viewer) return {};
  const { name, email } = viewer.person;
  return { name, email, ...(unit && toJoinForm(unit)) };
}

const toJoinForm = ({ id, name, registrationNumber, province, place, joining }: Organisation) => ({
  corrects: id,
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
