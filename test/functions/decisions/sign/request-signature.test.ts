import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { escalateSignature } from "../../../../functions/decisions/sign/escalate-signature.ts";
import { requestSignature } from "../../../../functions/decisions/sign/request-signature.ts";
import { resolveLink } from "../../../../functions/auth/resolve-link.ts";
import type { Mail } from "../../../../schemas/mail.ts";
import { withEveryFault } from "../../../support/fault-injection.ts";
import { decisionFixture } from "../decision-fixture.ts";

describe("requesting a signature", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeAll(async () => {
    deps = await decisionFixture();
  });
  afterAll(() => deps.close());

  const request = (decisionId: string, taskToken = "token") =>
    requestSignature(deps)({ decisionId, taskToken });
  const mailsAbout = (id: string) => deps.mails.filter((mail) => mail.id.includes(id));

  it("stores the newest task token and emails only one link when repeated", async () => {
    const { id, due } = await deps.draft([await deps.nominate()]);
    expect(await request(id, "first")).toEqual({ parked: true });
    expect(await request(id, "second")).toEqual({ parked: true });
    expect(await deps.getDecision(id)).toMatchObject({
      state: "waiting",
      taskToken: "second",
      due,
    });
    expect(mailsAbout(id)).toHaveLength(1);
    expect(mailsAbout(id)[0]).toMatchObject({ kind: "sign-asked", to: { personId: "chu-tich" } });
    expect(mailsAbout(id)[0]?.subject).toContain("24/11/2022");
    const link = await resolveLink(deps)(deps.signToken(), "sign");
    expect(link).toMatchObject({ outcome: "live", link: { subjectId: id, role: "chairman" } });
    for (const { text, html, subject } of deps.mails) {
      expect(`${text} ${html} ${subject}`).not.toMatch(/first|second/);
    }
  });

  it("resumes immediately, without an email, if the decision is already signed", async () => {
    const { id } = await deps.createApproved();
    expect(await request(id, "late")).toEqual({ parked: false });
    expect(deps.resumed).toContainEqual({ token: "late", result: { outcome: "approved" } });
    expect(mailsAbout(id)).toEqual([]);
  });

  it("sends exactly one request when any single call fails, before or after taking effect", async () => {
    const faults = await withEveryFault(
      deps,
      async () => deps.draft([await deps.nominate()]),
      (faulty, { id }) => requestSignature(faulty)({ decisionId: id, taskToken: "token" }),
      async ({ id }) => {
        expect((await deps.getDecision(id)).taskToken).toBe("token");
        expect(mailsAbout(id)).toHaveLength(1);
        const link = await resolveLink(deps)(deps.signToken(), "sign");
        expect(link).toMatchObject({ outcome: "live", link: { subjectId: id } });
      },
    );
    expect(faults).toBeGreaterThan(8);
  }, 60_000);

  it("extends an overdue deadline, sends a new request and voids the earlier link", async () => {
    deps.setNow("2022-11-10T03:00:00.000Z");
    const { id } = await deps.draft([await deps.nominate()]);
    await request(id);
    const earlierToken = deps.signToken();
    expect(await escalateSignature(deps)({ decisionId: id })).toMatchObject({
      outcome: "waiting",
      seconds: 1_260_000,
    });
    expect(mailsAbout(id)).toHaveLength(1);

    deps.setNow("2022-11-25T03:00:00.000Z");
    const again = { outcome: "waiting", seconds: 655_200 };
    expect(await escalateSignature(deps)({ decisionId: id })).toEqual(again);
    expect(await escalateSignature(deps)({ decisionId: id })).toEqual(again);
    await request(id, "next");
    expect((await deps.getDecision(id)).due).toBe("2022-12-02T16:59:59.999Z");
    expect(mailsAbout(id).map(({ subject }) => subject.slice(0, 24))).toEqual([
      "Cần ký, hạn 24/11/2022: ",
      "Nhắc: cần ký, hạn 02/12/",
    ]);
    expect(await resolveLink(deps)(earlierToken, "sign")).toMatchObject({ why: "resent" });
    expect(await resolveLink(deps)(deps.signToken(), "sign")).toMatchObject({
      outcome: "live",
    });
  });

  it("sends the reminder on a working-day morning, although deadlines expire at midnight", async () => {
    deps.setNow("2022-11-10T03:00:00.000Z");
    const { id, due } = await deps.draft([await deps.nominate()]);
    await request(id);
    deps.setNow("2022-12-02T17:00:00.000Z"); // Midnight between Friday and Saturday in Vietnam.
    expect(due! < deps.clock.now()).toBe(true);
    const sent: Mail[] = [];
    const send = (...mails: readonly Mail[]) => Promise.resolve(void sent.push(...mails));
    await escalateSignature({ ...deps, mailer: { ...deps.mailer, send } })({ decisionId: id });
    expect(sent.map(({ notBefore }) => notBefore)).toEqual(["2022-12-05T00:00:00.000Z"]);
  });

  it("never signs automatically, but detects a last-second signature", async () => {
    const { id } = await deps.createApproved();
    expect(await escalateSignature(deps)({ decisionId: id })).toMatchObject({
      outcome: "approved",
    });
    expect(mailsAbout(id)).toEqual([]);
  });
});
