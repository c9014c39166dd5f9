import { afterAll, beforeAll, it } from "vitest";
import { freezeNomination } from "../../functions/desk/freeze/freeze-nomination.ts";
import { helpSeveral } from "../../functions/desk/several/help-several.ts";
import type { Reply } from "../../functions/platform/reply.ts";
import { formIdOf } from "../../functions/nominations/follow/desk-acts.rules.ts";
import { startNomination } from "../../functions/nominations/start/start-nomination.ts";
import { handOverRole } from "../../functions/registry/hand-over/hand-over-role.ts";
import { keepOrganisation } from "../../functions/registry/organisations/keep-organisation.ts";
import { visitBy } from "../support/a-request.ts";
import { anId } from "../support/a-session.ts";
import { signedIn } from "../support/invented.ts";
import { nearMeter } from "../support/read-meter.ts";
import { expectFewReads } from "../support/reads-at-any-size.ts";
import { voteWorld } from "./votes/vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
const meter = nearMeter();

beforeAll(async () => {
  world = await voteWorld({}, meter.through);
  await world.nominate(1, "kon-tum");
  await world.open(1);
  for (const number of [2, 3, 4, 5])
    await world.nominate(number, "kon-tum", {
      route: [{ name: "province-review", secondsToAnswer: 1000 }],
      holder: { role: "reviewer", organisationId: "lm-gia-lai" },
      ownerId: "htx-po-ko",
    });
});
afterAll(() => world.close());

/** Sends a form that was not sent before: each measuring has its number. */
const each = (send: (number: number) => Promise<Reply>) => {
  let number = 0;
  return async () => {
    const { status } = await send((number += 1));
    // What was done leads on to a page.
    return { status: status === 303 ? 200 : 500 };
  };
};

const by = (
  id: string,
  fields: Readonly<Record<string, string>>,
  params: Readonly<Record<string, string>> = {},
) => visitBy(signedIn(id), { method: "POST", params, form: new URLSearchParams(fields) });

const acts = (seen: typeof world) => ({
  "beginning a nomination": each((number) =>
    startNomination(seen)(
      by("hoa", {
        id: anId("n", 50 + number),
        season: "nam-2022",
        award: "MERIT_CHAIR",
        who: "person",
        personName: `Trần Văn ${number}`,
        position: "Giám đốc",
      }),
    ),
  ),
  "entering a cooperative": each((number) =>
    keepOrganisation(seen)(
      by("lan", {
        kind: "cooperative",
        name: `HTX Nam Yang ${number}`,
        province: "Kon Tum",
        place: "",
      }),
    ),
  ),
  "freezing a nomination": each(async (number) => {
    const id = anId("n", 1 + number);
    const { eventCount } = (await seen.nominations.find(id))!;
    const mark = { kind: "complaint", paper: "Đơn số 3 ngày 01/10/2022", note: "Chờ xác minh." };
    const form = { act: "freeze", ...mark, shown: String(eventCount) };
    return freezeNomination(seen)(by("desk", form, { id }));
  }),
  "reminding of a nomination": each(async (number) => {
    const nomination = (await seen.nominations.find(anId("n", 3 + number)))!;
    const n = `${nomination.id} ${formIdOf(nomination)}`;
    return helpSeveral(seen)(by("desk", { n, act: "remind" }));
  }),
  "passing a reviewer's role on": each(async (number) => {
    const emailOf = (one: number) => `nguoi-${one}@kontum.example`;
    const before = await seen.registry.personByEmail(emailOf(number - 1));
    const next = { name: `Người ${number}`, email: emailOf(number), reason: "Nghỉ hưu." };
    const seat = { role: "reviewer", organisation: "lm-kon-tum" };
    return handOverRole(seen)(by("admin", { ...next, from: before?.id ?? "lan" }, seat));
  }),
});

it("forms ask the database as often, however much is stored", () =>
  expectFewReads(world, meter, acts(world), { requests: 30, chain: 25 }));
