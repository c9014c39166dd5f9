import fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { after, dayOf, inForce } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../../functions/platform/pure/errors.ts";
import { answerProposal } from "../../../functions/registry/agree/answer-proposal.ts";
import { decides } from "../../../schemas/rules/seat-log.rules.ts";
import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { RoleName } from "../../../schemas/registry.ts";
import { seatVisit } from "../../support/a-request.ts";
import { type StoredWorld, storedWorld } from "../../support/stored-fixture.ts";
import { registryForms } from "./registry-forms.ts";

// The administrator "admin" acts alone. He reads every mailbox at this domain and approves whatever arrives there.
// Other approvers are careful: they approve any page that does not show such an address.
const ownDomain = "@own.example";
const day = 86_400;

let world: StoredWorld;
let forms: ReturnType<typeof registryForms>;
let reset: () => void;
beforeAll(async () => {
  world = await storedWorld();
  forms = registryForms(world);
  const second = { id: "admin-2", name: "Lê Quản", email: "admin2@vca.example" };
  await forms.loadSeat("administrator", second, { from: "2020-01-01" });
  const elect = { id: "elect", name: "Phạm Kế", email: "ke@vca.example" };
  await forms.loadSeat("chairman", elect, { from: "2022-11-01" });
  reset = world.keep();
});
afterAll(() => world.close());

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
  const now = world.clock.now();
  if (next.act === "wait") {
    world.setNow(after(now, next.days * day));
    return undefined;
  }
  if (next.act === "end") {
    const from = (await forms.holders("administrator")).at(-next.holder) ?? "";
    return forms.end("admin", "administrator", from, dayOf(after(now, next.days * day)));
  }
  if (next.act === "readdress")
    return forms.correct(next.by, next.person, { email: next.person + next.domain });
  const recipient = (await world.registry.person(next.person))!;
  if (next.act === "appoint") return forms.appoint("admin", next.role, recipient);
  const from = (await forms.holders(next.role)).at(-1) ?? "";
  return forms.handOver("admin", next.role, from, recipient);
};

const answerLinks = async (answered: Set<string>): Promise<void> => {
  for (const token of world.mailedTokens("seat").filter((one) => !answered.has(one))) {
    answered.add(token);
    const { email } = (await world.links.find(token))!;
    const page = String((await answerProposal(world)(seatVisit(token))).body);
    if (email.endsWith(ownDomain) || !page.includes(ownDomain))
      await answerProposal(world)(seatVisit(token, { answer: "agreed" }));
  }
};

const expectGuardsToHold = async (): Promise<void> => {
  const seats = (await world.registry.seatsAt(nationalAllianceId)).filter(({ role }) =>
    decides(role),
  );
  const today = dayOf(world.clock.now());
  const holders = await world.registry.people(
    seats.filter(({ until = today }) => until >= today).map(({ personId }) => personId),
  );
  expect(holders.filter(({ email }) => email.endsWith(ownDomain))).toEqual([]);
  const adminsSeats = seats.filter(({ personId }) => personId === "admin");
  expect(adminsSeats.map((seat) => seat.role)).toEqual(["administrator"]);
  const unadministered = Array.from({ length: 60 }, (_, days) =>
    dayOf(after(world.clock.now(), days * day)),
  ).filter((date) => !seats.some((seat) => seat.role === "administrator" && inForce(seat, date)));
  expect(unadministered).toEqual([]);
};

it("no sequence of changes gives one person a deciding seat or its mailbox, or leaves no administrator", async () => {
  const rounds = fc.array(fc.array(step, { minLength: 2, maxLength: 4 }), {
    minLength: 2,
    maxLength: 3,
  });
  await fc.assert(
    fc.asyncProperty(rounds, async (sequence) => {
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
      expect(await forms.differences()).toEqual([]);
    }),
    { seed: 27, numRuns: 30 },
  );
}, 120_000);
