import { Id } from "../../../schemas/primitives.ts";
import * as providers from "../../adapters/providers.ts";
import { toKnownBrowser } from "../../platform/browser.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { isPublished } from "../../nominations/objections/objections.rules.ts";
import { ProofPage } from "../../auth/proof.page.tsx";
import { askForProof, proven } from "../../auth/proof.ts";
import { codeInLink } from "../../auth/sign-in/sign-in.rules.ts";
import type { World } from "../../ports/deps.ts";
import { objectCode } from "./object.mails.ts";
import { ObjectedPage, ObjectPage } from "./object.page.tsx";
import { mostObjections, objectionErrors, textOf, typedObjection } from "./object.rules.ts";
import { raiseObjection } from "./raise-objection.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.webSessions,
];

type Objecting = DepsFrom<typeof dependencies>;

/** Anybody objects to a nominee who is published: fills in the form, proves the own address by a mailed code. */
export const objectToNominee =
  (world: Objecting) =>
  async (visit: Visit): Promise<Reply> => {
    const { frame, method, params, query, form } = visit;
    const said = query.get("said");
    if (method === "GET" && (said === "sent" || said === "stood" || said === "over"))
      return show(ObjectedPage({ frame, said }));
    const { data: id } = Id.safeParse(params["nomination"]);
    const nomination = id && (await world.nominations.find(id));
    if (!nomination || !isPublished(nomination, world.clock.now()))
      return show(ObjectedPage({ frame, said: "over" }), 410);

    const here = pathOf(frame);
    const typed = typedObjection(form);
    const unit = await world.registry.organisation(nomination.nominee.organisationId);
    const shown = { frame, nomination, unit: unit?.name ?? "", typed };
    const proof = { frame, at: { form: here, code: here }, typed };
    if (method === "GET") {
      const code = query.get("code");
      if (code !== null) return show(ProofPage({ ...proof, code: codeInLink(code) }));
      return toKnownBrowser(visit, world.random, await show(ObjectPage(shown)));
    }
    if (form.has("change")) return show(ObjectPage(shown));
    if (form.has("code")) {
      const way = await proven(world)("object", visit);
      const objecting = typeof way === "string" ? undefined : way.objecting;
      if (typeof way === "string" || objecting?.nominationId !== nomination.id) {
        const refused = typeof way === "string" ? way : "code";
        const code = form.get("code") ?? "";
        return show(ProofPage({ ...proof, code, refused }), refused === "code" ? 422 : 429);
      }
      if (!(await mayObject(world, way.email, nomination.id))) {
        const kept = { what: objecting.text, evidence: "", name: objecting.name, email: way.email };
        return show(ObjectPage({ ...shown, typed: kept, errors: ["busy"] }), 429);
      }
      return seeOther(`${here}?said=${await raiseObjection(world)(objecting, way.email)}`);
    }
    const errors = objectionErrors(typed);
    if (errors.length > 0) return show(ObjectPage({ ...shown, errors }), 422);
    const { email, name } = typed;
    const objecting = { nominationId: nomination.id, name, text: textOf(typed) };
    const way = { email, returnTo: here, objecting };
    const asked = await askForProof(world)("object", visit, way, (mailId, expires) =>
      objectCode(mailId, email, { url: `${world.publicUrl}${here}`, expires }),
    );
    if (asked.outcome !== "sent") {
      const status = asked.outcome === "tooOften" ? 429 : 503;
      return show(ObjectPage({ ...shown, errors: [asked.outcome] }), status);
    }
    return { ...(await show(ProofPage(proof))), cookies: asked.cookies };
  };

/** Of a flood, the desk answers only so much; and who floods one nominee keeps nobody from objecting to another. */
const mayObject = async (
  { webSessions }: Pick<World, "webSessions">,
  email: string,
  nominationId: Id,
): Promise<boolean> =>
  (await webSessions.allows(`objections of ${email}`, mostObjections.ofAddress)) &&
  webSessions.allows(`objections to ${nominationId}`, mostObjections.aboutNominee);

export const handler = page({
  name: "object-to-nominee",
  for: "everyone",
  run: inject(dependencies, objectToNominee),
});
