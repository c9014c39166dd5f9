import type { Organisation } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { toKnownBrowser } from "../../platform/browser.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { dayOf, inForce } from "../../../schemas/values/dates.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { isListed } from "../../platform/pure/listed.ts";
import { show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { ProofPage } from "../../auth/proof.page.tsx";
import { askForProof } from "../../auth/proof.ts";
import { joinCode } from "./join.mails.ts";
import { JoinPage } from "./join.page.tsx";
import { type JoinForm, joinPlaces, readJoin, typedJoin } from "./join.rules.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.webSessions,
];

/**
 * Takes what somebody says of a cooperative that is not on record, and mails a code to the address: whoever
 * enters it has sent the request. The answer is the same whether address or cooperative are known.
 */
export const askToJoin =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: Visit): Promise<Reply> => {
    const { frame, method, form } = visit;
    const provinces = await joinedProvinces(world);
    if (method === "GET") {
      const typed = await askedBefore(world, frame.viewer);
      const reply = await show(JoinPage({ frame, provinces, typed }));
      return toKnownBrowser(visit, world.random, reply);
    }
    const typed = typedJoin(form);
    if (form.has("change")) return show(JoinPage({ frame, provinces, typed }));
    const read = readJoin(typed, provinces);
    if (read.outcome === "incomplete") {
      return show(JoinPage({ frame, provinces, typed, errors: read.errors }), 422);
    }
    const { email, joining } = read;
    const way = { email, returnTo: "/nominations", joining };
    const asked = await askForProof(world)("join", visit, way, (id, expires) =>
      joinCode(id, email, { publicUrl: world.publicUrl, expires }),
    );
    if (asked.outcome !== "sent") {
      const status = asked.outcome === "tooOften" ? 429 : 503;
      return show(JoinPage({ frame, provinces, typed, errors: [asked.outcome] }), status);
    }
    const next = { ...frame, path: joinPlaces.code };
    const reply = await show(ProofPage({ frame: next, at: joinPlaces, typed }));
    return { ...reply, cookies: asked.cookies };
  };

/** The provinces with an alliance that can confirm. */
export const joinedProvinces = async ({
  registry,
  clock,
}: Pick<World, "clock" | "registry">): Promise<readonly string[]> => {
  const today = dayOf(clock.now());
  return (await registry.alliances())
    .filter((alliance) => inForce(alliance, today))
    .map(({ province }) => province)
    .toSorted((one, two) => one.localeCompare(two, "vi"));
};

/** What a signed-in person asked for before, to be corrected and sent again. */
const askedBefore = async (
  { registry }: Pick<World, "registry">,
  viewer: Viewer | undefined,
): Promise<JoinForm> => {
  const nothing = typedJoin(new URLSearchParams());
  if (!viewer) return nothing;
  const { name, email } = viewer.person;
  const ids = viewer.seats
    .filter(({ role }) => role === "officer")
    .map(({ organisationId }) => organisationId);
  const unit = (await registry.organisations(ids)).find((one) => !isListed(one));
  return { ...nothing, name, email, ...(unit && formOf(unit)) };
};

const formOf = ({ name, registrationNumber, province, place, joining }: Organisation) => ({
  unit: name,
  registrationNumber: registrationNumber ?? "",
  province,
  place: place ?? "",
  position: joining?.position ?? "",
  phone: joining?.phone ?? "",
});

export const handler = page({
  name: "ask-to-join",
  for: "everyone",
  run: inject(dependencies, askToJoin),
});
