// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { homeFixture } from "./home-fixture.ts";

const id = anId("s", 1);
const opener = signedInAs("an-lam-dong");

let deps: Awaited<ReturnType<typeof homeFixture>>;
beforeEach(async () => {
  deps = await homeFixture();
  await deps.nominate(1, "kon-tum");
  await deps.startVote(1, "cluster");
  await deps.sessions.save({ ...(await deps.loadSession(1)), openedBy: opener.person.id });
});
afterEach(() => deps.close());

it("shows a vote to its opener only while she has a role in it", async () => {
  const show = (viewer: typeof opener) => showSession(deps, aSignedInRequest(viewer, { params: { id } }));

  expect((await show(opener)).status).toBe(200);
  await expect(show({ ...opener, seats: [] })).rejects.toThrow(NotFound);
});

it("takes a vote off its opener's home page once she votes in another cluster", async () => {
  const listsVote = async (viewer: typeof opener) =>
    parsePage(await showHome(deps, aPageRequest({ path: "/" }, viewer))).text.includes("Ông/bà đã mở phiên này");
  const moved = { ...opener, seats: opener.seats.map((seat) => ({ ...seat, organisationId: "lm-ha-noi" })) };

  expect(await listsVote(opener)).toBe(true);
  expect(await listsVote(moved)).toBe(false);
});
