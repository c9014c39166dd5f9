import * as providers from "#functions/adapters/providers.ts";
import { withErrors } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import type { LegalRow } from "#schemas/law/legal-register.ts";
import { Id, type Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { EditLawPage } from "./edit-law.page.tsx";
import { legalRowForm } from "./law-form.rules.ts";
import { lawMessages } from "./law.messages.ts";
import { type LegalEditResult, legalRowKinds, planLegalEdit, summariseLegalRow } from "./law.rules.ts";

const dependencies = [providers.clock, providers.random, providers.registry];

/**
 * Adds, edits or removes one row of the legal register. The form of a new row posts to the id that the row will have,
 * so submitting it twice adds one row.
 */
export function editLaw(
  { clock, random, registry }: DepsFrom<typeof dependencies>,
  { pageContext, seat, method, params, form }: AuthorisedRequest<{ kind: string; row: string }>,
): Promise<Reply> {
  return retryOnConflict(async () => {
    const kind = legalRowKinds.find((candidate) => candidate === params.kind);
    if (kind === undefined) throw new NotFound("The URL names no kind of legal row");
    const id = params.row === "new" ? random.id("r") : params.row;
    const changes = await registry.listLegalChanges();
    const register = buildLegalRegister(changes);
    const stored = register.find((row) => row.id === id);
    const done = seeOther(`${routes.registryLaw()}?said=saved`);
    const save = async (saved: readonly LegalRow[], removed: readonly LegalRow[]) => {
      const name = [
        ...saved.map(summariseForLog),
        ...removed.map((row) => `${lawMessages.vi.removed}: ${summariseForLog(row)}`),
      ].join(". ");
      await registry.saveLegalChange(
        {
          number: changes.length + 1,
          at: clock.now(),
          saved: [...saved],
          removed: removed.map((row) => row.id),
        },
        { actor: actorFromSeat(seat), facts: { name } },
      );
      return done;
    };
    if (stored && stored.kind !== kind) throw new NotFound("The legal row is of another kind");
    if (method === "POST" && form.get("action") === "remove") return stored ? save([], [stored]) : done;
    if (!stored && !Id.safeParse(id).success) throw new NotFound("The URL names no legal row");

    const { initial, parse } = legalRowForm(pageContext.language, kind, stored);
    const props = { kind, id, isNew: !stored };
    if (method === "GET") return htmlReply(pageContext, EditLawPage, { ...props, form: initial });
    const { row, form: posted, status } = parse(form, id);
    if (!row) return htmlReply(pageContext, EditLawPage, { ...props, form: posted }, status);
    if (stored && canonicalJson(row) === canonicalJson(stored)) return done;
    const plan = planLegalEdit(register, row, form.get("supersede") === "yes");
    if (plan.outcome === "valid") return save(plan.saved, []);
    const refused = withErrors(posted, explainRefusal(plan, pageContext.language));
    return htmlReply(pageContext, EditLawPage, { ...props, form: refused }, 422);
  });
}

const summariseForLog = (row: LegalRow): string =>
  `${lawMessages.vi.kinds[row.kind].title}: ${summariseLegalRow(row, "vi")}${"unconfirmed" in row ? ` (${lawMessages.vi.unconfirmed})` : ""}`;

function explainRefusal(
  plan: Exclude<LegalEditResult, { outcome: "valid" }>,
  language: Language,
): Record<string, string> {
  const messages = lawMessages[language];
  const other = summariseLegalRow(plan.other, language);
  return plan.outcome === "taken"
    ? { number: messages.numberTaken(other) }
    : {
        from: messages.overlaps(other) + (plan.canSupersede ? messages.orSupersede(messages.supersede) : ""),
      };
}

export const handler = page({
  name: "edit-law",
  for: audiences.desk,
  run: inject(dependencies, editLaw),
});
