import { Line } from "../../../schemas/primitives.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { endDecision } from "../end-decision.ts";
import { findDecision } from "../find-decision.ts";
import { CancelDecisionPage } from "./cancel-decision.page.tsx";

type Asked = Pick<SignedInVisit, "frame" | "viewer" | "params" | "method" | "form">;

const dependencies = [providers.clock, providers.decisions, providers.executions, providers.links];

/** Says what cancelling a draft means, and does it on the POST unless the chairman was faster. */
const cancelDecision =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, params, method, form }: Asked): Promise<Reply> => {
    const { decision, seat } = await findDecision(world)(viewer, params["id"]);
    const there = `/decisions/${decision.id}`;
    if (decision.state === "cancelled") return seeOther(`${there}?said=cancelled`);
    const reason = Line.parse(form.get("reason") ?? "");
    const asking = (wrong: boolean, status: number) =>
      show(CancelDecisionPage({ frame, decision, reason, wrong }), status);
    if (method === "GET") return asking(false, decision.state === "waiting" ? 200 : 409);
    if (decision.state !== "waiting") return asking(false, 409);
    if (reason.length < 5 || reason.length > 500) return asking(true, 422);
    const outcome = await endDecision(world)(decision.id, {
      at: world.clock.now(),
      why: "by-desk",
      reason,
      by: actorIn(seat),
    });
    return outcome === "signed"
      ? show(
          CancelDecisionPage({
            frame,
            reason,
            wrong: false,
            decision: { ...decision, state: "approved" },
          }),
          409,
        )
      : seeOther(`${there}?said=cancelled`);
  };

export const handler = page({
  name: "cancel-decision",
  for: "signed-in",
  run: inject(dependencies, cancelDecision),
});
