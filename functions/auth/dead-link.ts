import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { Frame } from "../platform/pure/page-context.ts";
import { show, type Reply } from "../platform/reply.ts";
import type { World } from "../ports/deps.ts";
import type { DeadReason } from "./follow-link.ts";
import { LinkProblemPage } from "./link-problem.page.tsx";

/** Tells whoever opened a mailed link why it does nothing any more, and whom to ask. */
export const showDeadLink =
  (world: Pick<World, "clock" | "registry">) =>
  async (frame: Frame, why: DeadReason): Promise<Reply> =>
    show(LinkProblemPage({ frame, why, contact: await deskContact(world) }), 410);

/** Somebody whom a reader may ask. */
type Contact = { readonly name: string; readonly organisation: string };

/** Who sits at the appraisal desk today; undefined when the seat is empty. */
export const deskContact = async ({
  registry,
  clock,
}: Pick<World, "clock" | "registry">): Promise<Contact | undefined> => {
  const seat = { role: "desk", organisationId: nationalAllianceId } as const;
  const [[first], body] = await Promise.all([
    registry.holdersOf(seat, dayOf(clock.now())),
    registry.organisation(nationalAllianceId),
  ]);
  return first && body && { name: first.person.name, organisation: body.name };
};
