import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { findRecentLoss } from "#functions/serving/http/recent-loss.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Session } from "#schemas/votes/session.ts";
import { ReceiptFormPage, ReceiptStatusPage, receiptForm } from "./receipts.page.tsx";
import { parseSessionId, getReceiptStatus, type ReceiptStatus, receiptRounds } from "./receipts.rules.ts";

type ReceiptRequest = Pick<PageRequest, "method" | "pageContext" | "query" | "form">;

const dependencies = [
  providers.ballotBoxes,
  providers.ballotEncryptor,
  providers.clock,
  providers.lostWork,
  providers.sessions,
];

/** Handles the public page on which a voter enters a receipt to see what happened to the ballot. Needs no sign-in. */
export async function checkReceipt(deps: DepsFrom<typeof dependencies>, request: ReceiptRequest): Promise<Reply> {
  const { method, pageContext, query } = request;
  const named = (method === "POST" ? request.form : query).get("session") ?? "";
  const id = parseSessionId(named);
  const session = id === undefined ? undefined : await deps.sessions.find(id);
  return serveForm(request, {
    form: receiptForm(pageContext.language),
    defaults: { session: named },
    render: (form) => ReceiptFormPage({ session, form }),
    save: async (values, form) => {
      const result = await lookUpReceipt(deps, values.session, session, values.receipt);
      return session && result.status !== "unknown"
        ? htmlReply(pageContext, ReceiptStatusPage, { session, result })
        : htmlReply(
            pageContext,
            ReceiptFormPage,
            { session, form, unknown: true, loss: await findRecentLoss(deps) },
            404,
          );
    },
  });
}

/** Queries the box of every possible round, so that a wrong receipt takes as long as a right one. */
async function lookUpReceipt(
  { ballotBoxes, ballotEncryptor }: Pick<Deps, "ballotBoxes" | "ballotEncryptor">,
  id: Id,
  session: Session | undefined,
  receipt: string,
): Promise<ReceiptStatus> {
  const isInRound = await Promise.all(
    receiptRounds.map((round) => ballotBoxes.hasBallot(id, round, ballotEncryptor.deriveBallotId(id, round, receipt))),
  );
  if (!session) return { status: "unknown" };
  return getReceiptStatus(
    session,
    receiptRounds.filter((_, index) => isInRound[index]),
    (nominationId) => ballotEncryptor.deriveEntryCode(receipt, nominationId),
  );
}

export const handler = page({
  name: "check-receipt",
  for: "everyone",
  run: inject(dependencies, checkReceipt),
});
