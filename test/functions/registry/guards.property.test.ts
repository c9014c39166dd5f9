// @module-tag premerge

import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { admitViewer } from "#functions/serving/middleware/audience.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { isDecidingRole } from "#schemas/rules/registry/seat-log.rules.ts";
import { addSeconds, toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { aSeatRequest } from "#test/support/a-request.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "./registry-forms.ts";

// The administrator "admin" acts alone. He reads every mailbox at this domain and approves
// everything that arrives there. The other approvers are careful: they approve only pages that do
// not show such an address.
const ownDomain = "@own.example";
const secondsPerDay = 86_400;

let deps: StoredFixture;
let forms: ReturnType<typeof registryFormDriver>;
let reset: () => void;
beforeAll(async () => {
  deps = await storedFixture();
  forms = registryFormDriver(deps);
  const second = { id: "admin-2", name: "Lê Quản", email: "admin2@vca.example" };
  await forms.loadSeat("administrator", second, { from: "2020-01-01" });
  const elect = { id: "elect", name: "Phạm Kế", email: "ke@vca.example" };
  await forms.loadSeat("chairman", elect, { from: "2022-11-01" });
  reset = deps.keep();
});
afterAll(() => deps.close());

const role = fc.constantFrom<RoleName>("chairman", "desk", "administrator");
const person = fc.constantFrom("hoa", "hoa", "khac", "elect", "chu-tich");
const step = fc.oneof(
  fc.record({ act: fc.constantFrom("handOver", "appoint"), role, person }),
  fc.record({
    act: fc.constant("readdress"),
    by: fc.constantFrom("admin", "lan"),
    person,
    domain: fc.constantFrom(ownDomain, ownDomain, "@honest.example"),
  }),
  fc.record({ act: fc.constant("end"), holder: fc.nat(1), days: fc.constantFrom(0, 20) }),
  fc.record({ act: fc.constant("wait"), days: fc.constantFrom(1, 31) }),
);
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

const perform = async (next: Step): Promise<unknown> => {
  const now = deps.clock.now();
  if (next.act === "wait") {
    deps.setNow(addSeconds(now, next.days * secondsPerDay));
    return undefined;
  }
  if (next.act === "end") {
    const from = (await forms.holders("administrator")).at(-next.holder) ?? "";
    return forms.end("admin", "administrator", from, toLocalDate(addSeconds(now, next.days * secondsPerDay)));
  }
  if (next.act === "readdress") return forms.correct(next.by, next.person, { email: next.person + next.domain });
  const recipient = (await deps.registry.findPerson(next.person))!;
  if (next.act === "appoint") return forms.appoint("admin", next.role, recipient);
  admitViewer(audiences.administrators, await forms.viewer("admin"));
  const from = (await forms.holders(next.role)).at(-1) ?? "";
  return forms.handOver("admin", next.role, from, recipient);
};

const answerLinks = async (answered: Set<string>): Promise<void> => {
  for (const token of deps.mailedTokens("seat").filter((one) => !answered.has(one))) {
    answered.add(token);
    const { email } = (await deps.links.find(token))!;
    const page = String((await answerProposal(deps, aSeatRequest(token))).body);
    if (email.endsWith(ownDomain) || !page.includes(ownDomain))
      await answerProposal(deps, aSeatRequest(token, { answer: "agreed" }));
  }
};

const expectGuardsToHold = async (): Promise<void> => {
  const seats = (await deps.registry.listSeatsByOrganisation(nationalAllianceId)).filter(({ role }) =>
    isDecidingRole(role),
  );
  const today = toLocalDate(deps.clock.now());
  const holders = await deps.registry.findPeople(
    seats.filter(({ until = today }) => until >= today).map(({ personId }) => personId),
  );
  expect(holders.filter(({ email }) => email.endsWith(ownDomain))).toEqual([]);
  const adminsSeats = seats.filter(({ personId }) => personId === "admin");
  expect(adminsSeats.map((seat) => seat.role)).toEqual(["administrator"]);
  const unadministered = Array.from({ length: 60 }, (_, days) =>
    toLocalDate(addSeconds(deps.clock.now(), days * secondsPerDay)),
  ).filter((date) => !seats.some((seat) => seat.role === "administrator" && isInForce(seat, date)));
  expect(unadministered).toEqual([]);
};

it("no sequence of changes gives one person a decision-making seat or its mailbox, or leaves no administrator", async () => {
  const rounds = fc.array(fc.array(step, { minLength: 2, maxLength: 4 }), {
    minLength: 2,
    maxLength: 3,
  });
  await fc.assert(
    fc.property(rounds, async (sequence) => {
      reset();
      const answered = new Set<string>();
      for (const round of sequence) {
        for (const next of round) {
          await perform(next).catch((error: unknown) => {
            if (!(error instanceof Forbidden)) throw error;
          });
        }
        await answerLinks(answered);
        await expectGuardsToHold();
      }
      expect(await forms.seatLogDifferences()).toEqual([]);
    }),
    { seed: 27, numRuns: 30 },
  );
});
