import { describe, expect, it } from "vitest";
import { NotFound } from "../../../functions/platform/pure/errors.ts";
import { followLink } from "../../../functions/auth/follow-link.ts";
import type { Link } from "../../../schemas/link.ts";
import { aWorld } from "../../support/a-fixture.ts";

const now = "2022-10-12T03:00:00.000Z";

const link: Link = {
  hash: "a".repeat(64),
  purpose: "review",
  subjectId: "n-0000000000000001",
  occasion: 1,
  personId: "lan",
  role: "reviewer",
  organisationId: "lm-kon-tum",
  email: "lan@kon-tum.example",
  issuedAt: "2022-10-10T03:00:00.000Z",
  expires: "2022-10-20T03:00:00.000Z",
  stamp: "of the key",
};

const follow = (found: Link | undefined, holders: { id: string; email: string }[] = [lan]) =>
  followLink(
    aWorld({
      links: { find: (token) => Promise.resolve(token === "good" ? found : undefined) },
      registry: {
        person: (id) =>
          Promise.resolve({
            ...(holders.find((one) => one.id === id) ?? { id, email: link.email }),
            name: id,
          }),
        seatsAt: (organisationId) => {
          expect(organisationId).toBe("lm-kon-tum");
          const seat = { role: "reviewer", organisationId, from: "2020-01-01" } as const;
          return Promise.resolve([
            ...holders.map(({ id }) => ({ ...seat, personId: id })),
            // Seats that were held before, and other ones, give nothing.
            { ...seat, personId: "minh", until: "2022-10-11" },
            { ...seat, personId: "minh", role: "officer" },
          ]);
        },
      },
      clock: { now: () => now },
    }),
  );

const lan = { id: "lan", email: link.email };

describe("a mailed link", () => {
  it("is live while its holder still holds the role", async () => {
    expect(await follow(link)("good", "review")).toEqual({ outcome: "live", link });
  });

  it("is not found when it is unknown, or made for another purpose", async () => {
    await expect(follow(link)("other", "review")).rejects.toThrow(NotFound);
    await expect(follow(link)("good", "ballot")).rejects.toThrow(NotFound);
  });

  it.each([
    ["was voided", { ...link, void: "resent" as const }, [lan], "resent"],
    ["has expired", { ...link, expires: now }, [lan], "expired"],
    ["belongs to a former holder", { ...link, personId: "minh" }, [lan], "role-passed"],
    ["went to a former address", link, [{ ...lan, email: "new@example.com" }], "address-changed"],
    [
      "was voided and has expired",
      { ...link, void: "withdrawn" as const, expires: now },
      [],
      "withdrawn",
    ],
  ])("is dead, with the reason, when it %s", async (_when, found, holders, why) => {
    expect(await follow(found, holders)("good", "review")).toEqual({
      outcome: "dead",
      why,
      link: found,
    });
  });
});
